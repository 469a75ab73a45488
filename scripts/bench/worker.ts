/**
 * Model checking speed in a browser worker, compared with Node. Both run the same script and
 * alternate, so that background load affects them equally.
 */
import type { Browser } from '@playwright/test';
import { Worker as Thread } from 'node:worker_threads';
import { bundle } from '../build/bundle.ts';
import { median, type Figures } from './measure/figure.ts';
import { pickSize } from './measure/workload.ts';

/** The number of servers in the election. */
const SERVERS = pickSize(3, 2);
const ROUNDS = pickSize(5, 1);

/**
 * The figures named `first` are for the first search in a new worker. The page runs every search in
 * a new worker.
 */
export async function benchWorker(browser: Browser): Promise<Figures> {
  const program = await bundle('scripts/bench/programs/worker-program.ts', 'iife');
  const script = `${program}\nconst serve = (port) => bundle.serve(port, ${SERVERS});`;
  const page = await browser.newPage();
  const rounds: { readonly node: Speeds; readonly page: Speeds }[] = [];
  try {
    for (let round = 0; round < ROUNDS; round++) {
      rounds.push({ node: await runInNode(script), page: await page.evaluate(runInPage, script) });
    }
  } finally {
    await page.close();
  }
  const figures = (['first', 'second'] as const).flatMap((name, search) => {
    const speeds = rounds.map((one) => [one.node[search] ?? 0, one.page[search] ?? 0] as const);
    const prefix = `states.election.${name}InAWorker`;
    return [
      [`${prefix}.node.statesPerSecond`, median(speeds.map(([node]) => node))],
      [`${prefix}.page.statesPerSecond`, median(speeds.map(([, inBrowser]) => inBrowser))],
      [`${prefix}.pageByNode`, median(speeds.map(([node, inBrowser]) => inBrowser / node))],
    ] as const;
  });
  return Object.fromEntries(figures);
}

/** Distinct states per second of two consecutive searches in one worker. */
type Speeds = readonly number[];

async function runInNode(script: string): Promise<Speeds> {
  const serving = `${script}\nserve(require('node:worker_threads').parentPort);`;
  const thread = new Thread(serving, { eval: true, execArgv: [] });
  const speeds: number[] = [];
  await new Promise((done, fail) => {
    thread.on('error', fail).on('message', (message: unknown) => {
      if (typeof message === 'number' && speeds.push(message) === 2) done(null);
    });
    for (const search of [1, 2]) thread.postMessage(search);
  }).finally(() => thread.terminate());
  return speeds;
}

/**
 * Runs in the page. This function must contain no named functions, because tsx would wrap them in a
 * helper that the page lacks.
 */
async function runInPage(script: string): Promise<Speeds> {
  const worker = new Worker(URL.createObjectURL(new Blob([script, '\nserve(self);'])));
  const speeds: number[] = [];
  await new Promise((done, fail) => {
    worker.addEventListener('error', ({ message }) => fail(new Error(message)));
    worker.addEventListener('message', ({ data }: MessageEvent<unknown>) => {
      if (typeof data === 'number' && speeds.push(data) === 2) done(null);
    });
    for (const search of [1, 2]) worker.postMessage(search);
  }).finally(() => worker.terminate());
  return speeds;
}
