/** Benchmark sections. Each takes one to three minutes on two idle cores. */
import { chromium } from '@playwright/test';
import { BROWSER_ARGS, findBrowser } from '../browser.ts';
import { benchBuilt } from './built.ts';
import type { Figures } from './figure.ts';
import { benchLauncher } from './launcher.ts';
import { runProgramme } from './run-programme.ts';
import { benchTimeline } from './timeline.ts';
import { benchWorker } from './worker.ts';

export const SECTIONS: Readonly<Record<string, () => AsyncIterable<Figures>>> = {
  async *kernel() {
    yield* runProgramme('kernel');
    yield* benchLauncher();
  },
  async *checkers() {
    yield* runProgramme('checkers');
    yield* runProgramme('challenges');
    yield* runProgramme('recording');
  },
  async *explore() {
    yield* runProgramme('states');
    yield* runProgramme('shrink');
    yield* runProgramme('seeds');
  },
  async *page() {
    yield* runProgramme('layout');
    yield* benchInBrowser();
  },
};

async function* benchInBrowser(): AsyncIterable<Figures> {
  const { path, sentence } = await findBrowser();
  // Use stderr, so that stdout has only figures.
  process.stderr.write(`${sentence.replace('Browser tests', 'Browser benchmarks')}\n`);
  if (path === null) {
    process.exitCode = 1;
    return;
  }
  const browser = await chromium.launch({ executablePath: path, args: BROWSER_ARGS });
  try {
    yield* benchTimeline(browser);
    yield* benchBuilt(browser);
    yield await benchWorker(browser);
  } finally {
    await browser.close();
  }
}
