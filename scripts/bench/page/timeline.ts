/**
 * Diagram benchmark: frame times, and the time from a trace to its diagram. It runs in a headless
 * browser, on a test page that is built like the production page.
 */
import type { Browser, Page } from '@playwright/test';
import { join } from 'node:path';
import { build } from 'vite';
import { ROOT } from '../../tools/command.ts';
import { withTemporaryFolder } from '../../tools/source-copy.ts';
import { withServer } from '../measure/built-page.ts';
import { median, percentile, type Figures } from '../measure/figure.ts';
import type { Effort, RunCase } from './page.ts';
import { pickSize } from '../measure/workload.ts';

const CASES = pickSize<Readonly<Record<string, RunCase>>>(
  {
    '100k': { events: 100_000, axis: 'physical' },
    '1m': { events: 1_000_000, axis: 'physical' },
    '1m.story': { events: 1_000_000, axis: 'story' },
  },
  { '2k.story': { events: 2000, axis: 'story' } },
);

const EFFORT: Effort = pickSize({ rounds: 3, frames: 70 }, { rounds: 1, frames: 10 });

export function benchTimeline(browser: Browser): Promise<Figures> {
  return withTemporaryFolder(async (outDir) => {
    const input = join(ROOT, 'scripts/bench/page/page.html');
    await build({
      root: ROOT,
      logLevel: 'error',
      build: { outDir, emptyOutDir: true, rolldownOptions: { input } },
    });
    return withServer(outDir, async (home) => {
      const viewport = { width: 1000, height: 1200 };
      const page = await browser.newPage({ viewport, deviceScaleFactor: 1 });
      await page.goto(new URL('scripts/bench/page/page.html', home).href);
      await page.waitForFunction(() => globalThis.bench !== undefined);
      return measurePage(page).finally(() => page.close());
    });
  });
}

async function measurePage(page: Page): Promise<Figures> {
  const arrivals: Record<string, number> = {};
  for (const [name, run] of Object.entries(CASES)) {
    const times = await page.evaluate((one) => globalThis.bench.onScreen(one), run);
    arrivals[`timeline.${name}.onScreenMilliseconds`] = median(times);
  }
  const { timelines, bare } = await page.evaluate((args) => globalThis.bench.turns(...args), [
    Object.values(CASES),
    EFFORT,
  ] as const);
  const frames = Object.keys(CASES).flatMap((name, number) => {
    const { work = [], intervals = [] } = timelines[number] ?? {};
    return [
      [`timeline.${name}.p95WorkMilliseconds`, percentile(work, 0.95)],
      [`timeline.${name}.p95FrameMilliseconds`, percentile(intervals, 0.95)],
    ] as const;
  });
  return {
    ...arrivals,
    ...Object.fromEntries(frames),
    'timeline.bareCanvas.p95FrameMilliseconds': percentile(bare.intervals, 0.95),
  };
}
