/**
 * Diagram benchmark: frame times, and the time from a trace to its diagram. It runs in a headless
 * browser, on a test page that is built like the production page.
 */
import type { Browser, Page } from '@playwright/test';
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { build, preview } from 'vite';
import { ROOT } from '../command.ts';
import { median, percentile, type Figures } from './figure.ts';
import type { RunCase } from './page.ts';

const CASES: Readonly<Record<string, RunCase>> = {
  '100k': { events: 100_000, axis: 'physical' },
  '1m': { events: 1_000_000, axis: 'physical' },
  '1m.story': { events: 1_000_000, axis: 'story' },
};

export async function* benchTimeline(browser: Browser): AsyncIterable<Figures> {
  const outDir = mkdtempSync(join(tmpdir(), 'lightcone-bench-'));
  try {
    await buildInto(outDir);
    yield* measureBuild(browser, outDir);
  } finally {
    rmSync(outDir, { recursive: true, force: true });
  }
}

async function buildInto(outDir: string): Promise<void> {
  const input = join(ROOT, 'scripts/bench/page.html');
  await build({
    root: ROOT,
    logLevel: 'error',
    build: { outDir, emptyOutDir: true, rolldownOptions: { input } },
  });
}

async function* measureBuild(browser: Browser, outDir: string): AsyncIterable<Figures> {
  const server = await preview({
    root: ROOT,
    logLevel: 'error',
    build: { outDir },
    preview: { host: '127.0.0.1', port: 0 },
  });
  const viewport = { width: 1000, height: 1200 };
  const page = await browser.newPage({ viewport, deviceScaleFactor: 1 });
  try {
    await page.goto(new URL('scripts/bench/page.html', server.resolvedUrls?.local[0]).href);
    await page.waitForFunction(() => globalThis.bench !== undefined);
    yield* measurePage(page);
  } finally {
    await page.close();
    await server.close();
  }
}

async function* measurePage(page: Page): AsyncIterable<Figures> {
  for (const [name, run] of Object.entries(CASES)) {
    const arrivals = await page.evaluate((one) => globalThis.bench.onScreen(one), run);
    yield { [`timeline.${name}.onScreenMilliseconds`]: median(arrivals) };
  }
  const cases = Object.values(CASES);
  const { timelines, bare } = await page.evaluate((all) => globalThis.bench.turns(all), cases);
  const frames = Object.keys(CASES).flatMap((name, number) => {
    const { work = [], intervals = [] } = timelines[number] ?? {};
    return [
      [`timeline.${name}.p95WorkMilliseconds`, percentile(work, 0.95)],
      [`timeline.${name}.p95FrameMilliseconds`, percentile(intervals, 0.95)],
    ] as const;
  });
  yield {
    ...Object.fromEntries(frames),
    'timeline.bareCanvas.p95FrameMilliseconds': percentile(bare.intervals, 0.95),
  };
}
