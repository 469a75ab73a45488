/** Benchmark sections. Each but `bugs` takes one to four minutes on two idle cores. */
import { join } from 'node:path';
import type { Browser } from '@playwright/test';
import { BROWSER_ARGS, findBrowser } from '../tools/browser.ts';
import { ROOT } from '../tools/command.ts';
import { benchPageLoad } from './page/page-load.ts';
import { BASELINE_COMMIT } from './measure/baseline.ts';
import { withBuilds } from './compare.ts';
import type { Figures } from './measure/figure.ts';
import { benchJudge } from './judge.ts';
import { benchLauncher } from './launcher.ts';
import { benchPrograms } from './test-command.ts';
import { runProgram } from './run-program.ts';
import { compareRuns, compareSearches } from './speed-ups.ts';
import { benchTimeline } from './page/timeline.ts';
import { benchWorker } from './worker.ts';
import { benchImports } from './page/imports.ts';
import { pickCases } from './measure/workload.ts';

export interface BenchOptions {
  /** The commit with which to compare the current code, if the user named one. */
  readonly against: string | undefined;
  /** The seed of the legibility section's screens, and the first search seed of `bugs`. */
  readonly seed: number;
}

type Section = (options: BenchOptions) => AsyncIterable<Figures>;

/** The parts of sections that compare the current code with an earlier commit. */
export const SPEED_UPS: Readonly<Record<'kernel' | 'explore', Section>> = {
  kernel: ({ against = BASELINE_COMMIT }) => withBuilds(against, compareRuns),
  explore: ({ against = BASELINE_COMMIT }) => withBuilds(against, compareSearches),
};

export const SECTIONS: Readonly<Record<string, Section>> = {
  async *kernel(options) {
    yield* SPEED_UPS.kernel(options);
    yield* runProgram('kernel');
    yield* benchLauncher();
  },
  async *checkers({ against }) {
    yield* benchJudge(against);
    yield* runProgram('checkers');
    yield* runProgram('challenges');
    yield* runProgram('recording');
  },
  async *explore(options) {
    yield* SPEED_UPS.explore(options);
    yield* runProgram('states');
    yield* runProgram('swarm');
    yield* runProgram('protocol', join(ROOT, 'scripts/bench/programs/paxos-protocol.ts'));
    yield* runProgram('shrink');
    yield* runProgram('seeds');
  },
  async *bugs({ seed }) {
    for (const folder of ['hidden-bugs', 'real-bugs']) {
      yield* runProgram('bugs', join(ROOT, 'examples', folder), String(seed));
    }
  },
  programs: benchPrograms,
  async *page() {
    yield* runProgram('layout');
    yield* benchInBrowser(async function* (browser) {
      yield await benchTimeline(browser);
      yield* benchPageLoad(browser);
      yield await benchWorker(browser);
      yield await (await import('./page/sketch.ts')).benchSketch(browser);
      yield await (await import('./live/first-visit.ts')).benchFirstVisits(browser);
      yield await (await import('./live/screen.ts')).benchLiveScreen(browser);
    });
  },
  async *imports() {
    for (const spans of pickCases(['4000', '40000', '400000'])) yield* runProgram('imports', spans);
    yield* benchInBrowser(benchImports);
  },
  async *legibility({ seed }) {
    // Only this section needs every lesson in this process.
    const { benchLegibility } = await import('./legibility/browser.ts');
    yield* benchInBrowser(async function* (browser) {
      yield await benchLegibility(browser, seed);
    });
  },
};

async function* benchInBrowser(
  bench: (browser: Browser) => AsyncIterable<Figures>,
): AsyncIterable<Figures> {
  const { path, sentence } = await findBrowser();
  // Use stderr, so that stdout has only figures.
  process.stderr.write(`${sentence.replace('Browser tests', 'Browser benchmarks')}\n`);
  if (path === null) {
    process.exitCode = 1;
    return;
  }
  const { chromium } = await import('@playwright/test');
  const browser = await chromium.launch({ executablePath: path, args: BROWSER_ARGS });
  try {
    yield* bench(browser);
  } finally {
    await browser.close();
  }
}
