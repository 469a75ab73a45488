/** Benchmark sections. Each takes one to three minutes on two idle cores. */
import { chromium } from '@playwright/test';
import { BROWSER_ARGS, findBrowser } from '../browser.ts';
import { benchPageLoad } from './page-load.ts';
import type { Figures } from './figure.ts';
import { benchLauncher } from './launcher.ts';
import { runProgram } from './run-program.ts';
import { benchTimeline } from './timeline.ts';
import { benchWorker } from './worker.ts';

export const SECTIONS: Readonly<Record<string, () => AsyncIterable<Figures>>> = {
  async *kernel() {
    yield* runProgram('kernel');
    yield* benchLauncher();
  },
  async *checkers() {
    yield* runProgram('checkers');
    yield* runProgram('challenges');
    yield* runProgram('recording');
  },
  async *explore() {
    yield* runProgram('states');
    yield* runProgram('shrink');
    yield* runProgram('seeds');
  },
  async *page() {
    yield* runProgram('layout');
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
    yield* benchPageLoad(browser);
    yield await benchWorker(browser);
  } finally {
    await browser.close();
  }
}
