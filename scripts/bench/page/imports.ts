/**
 * Benchmark of 40,000 spans in the built page: the time from choosing the file to the drawn frame,
 * and a frame while panning. The allowance is three times `JSON.parse` of the file, plus a second.
 */
import type { Browser, Page } from '@playwright/test';
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { ROOT } from '../../tools/command.ts';
import { withBuiltPage } from '../measure/built-page.ts';
import { median, type Figures } from '../measure/figure.ts';
import { createOtlp } from '../measure/otlp-file.ts';
import { pickSize } from '../measure/workload.ts';

const SPANS = pickSize(40_000, 100);
const ROUNDS = pickSize(3, 1);
/** The time that a user spends in the file picker, during which the page starts its worker. */
const CHOOSING_MS = pickSize(1000, 0);
const PAN_FRAMES = pickSize(40, 2);
const DIAGRAM = '[role="img"][aria-label^="Space-time"]';

export async function* benchImports(browser: Browser): AsyncIterable<Figures> {
  yield await withBuiltPage(ROOT, async ({ outDir, home }) => {
    const figures: Record<string, number> = {};
    for (const shape of ['traces', 'single'] as const) {
      const path = join(outDir, `${shape}.json`);
      writeFileSync(path, createOtlp(SPANS, shape));
      const rounds: Figures[] = [];
      while (rounds.length < ROUNDS) rounds.push(await measureVisit(browser, home, path));
      for (const name of Object.keys(rounds[0] ?? {})) {
        figures[`imports.page.${shape}.${name}`] = median(rounds.map((round) => round[name]!));
      }
    }
    return figures;
  });
}

async function measureVisit(browser: Browser, home: string, path: string): Promise<Figures> {
  const page = await browser.newPage({ viewport: { width: 1440, height: 900 } });
  try {
    await page.goto(new URL('#/teach', home).href);
    const parse = await timeParse(page, path);
    const chooser = page.waitForEvent('filechooser');
    await page.getByRole('button', { name: 'Open', exact: true }).click();
    await page.getByRole('button', { name: 'Open a file' }).click();
    const picker = await chooser;
    await page.waitForTimeout(CHOOSING_MS);
    const open = await timeFrame(page, 'change', () => picker.setFiles(path));
    const list = page.getByRole('button', { name: /^[\d,]+ traces$/ });
    let together = 0;
    if (await list.isVisible()) {
      await list.click();
      const all = page.getByRole('button', { name: 'Show all together' });
      together = await timeFrame(page, 'click', () => all.click());
    }
    return {
      parseMilliseconds: parse,
      openMilliseconds: open,
      ...(together > 0 && { allTogetherMilliseconds: together }),
      ofAllowance: (open + together) / (3 * parse + 1000),
      panFrameCpuMilliseconds: await timePan(page),
    };
  } finally {
    await page.close();
  }
}

/** Parses in another tab, so that the garbage does not slow down the import. */
async function timeParse(visited: Page, path: string): Promise<number> {
  const page = await visited.context().browser()!.newPage();
  await page.setContent('<input type="file">');
  await page.locator('input').setInputFiles(path);
  const elapsed = await page.evaluate(async () => {
    const text = await document.querySelector('input')!.files![0]!.text();
    const started = performance.now();
    JSON.parse(text);
    return performance.now() - started;
  });
  await page.close();
  return elapsed;
}

/** Returns the milliseconds from an input event to the end of the first frame of a new diagram. */
async function timeFrame(page: Page, event: string, act: () => Promise<void>): Promise<number> {
  await page.evaluate(
    ([type, diagram]) => {
      performance.clearMeasures();
      const before = document.querySelector(diagram)?.ariaLabel;
      addEventListener(type, () => performance.mark('input'), { capture: true, once: true });
      new MutationObserver((_, watch) => {
        if (document.querySelector(`${diagram}:has(canvas)`)?.ariaLabel === before) return;
        watch.disconnect();
        requestAnimationFrame(() => setTimeout(() => performance.measure('frame', 'input')));
      }).observe(document, { childList: true, subtree: true, attributeFilter: ['aria-label'] });
    },
    [event, DIAGRAM] as const,
  );
  await act();
  const measured = () => performance.getEntriesByName('frame')[0]?.duration;
  const elapsed = await page.waitForFunction(measured, null, { polling: 250, timeout: 120_000 });
  await page.locator('body[data-idle]').waitFor();
  return (await elapsed.jsonValue()) ?? NaN;
}

/** Zooms in a little and drags the diagram. Returns the main thread's CPU time per frame. */
async function timePan(page: Page): Promise<number> {
  const session = await page.context().newCDPSession(page);
  await session.send('Performance.enable');
  const readSeconds = async (): Promise<number> => {
    const { metrics } = await session.send('Performance.getMetrics');
    return metrics.find(({ name }) => name === 'ThreadTime')?.value ?? NaN;
  };
  await page.locator(DIAGRAM).hover();
  await page.keyboard.down('Control');
  await page.mouse.wheel(0, -2000);
  await page.keyboard.up('Control');
  await page.locator('body[data-idle]').waitFor();
  await page.mouse.down();
  const started = await readSeconds();
  for (let frame = 0; frame < PAN_FRAMES; frame++) {
    await page.mouse.move(730 + 3 * frame, 450);
    await page.evaluate(() => new Promise(requestAnimationFrame));
  }
  return (1000 * ((await readSeconds()) - started)) / PAN_FRAMES;
}
