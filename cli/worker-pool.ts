/**
 * Worker pool for `check`. The runs are split into the same jobs for any number of cores. An idle
 * worker takes the next job, and the tallies are added in seed order.
 */
import { extname } from 'node:path';
import { Worker } from 'node:worker_threads';
import { assert } from '../sim-core/base/assert.ts';
import type { RunBatch } from '../sim-core/explore/lesson-rows.ts';
import { addTallies, NO_RUNS, type SeedRange, type Tally } from '../sim-core/explore/tally.ts';
import type { ProtocolOrigin } from './protocol/load.ts';

/** A batch: runs of one lesson that differ only in their seeds. */
export interface ScenarioBatch extends RunBatch {
  readonly scenario: string;
}

/** A range of seeds from one batch. */
export interface Job extends ScenarioBatch {
  /** Index of the batch. */
  readonly place: number;
  readonly seeds: SeedRange;
}

const SEEDS_PER_JOB = 25;

export function splitIntoJobs(batches: readonly ScenarioBatch[], seeds: number): Job[] {
  return batches.flatMap(({ scenario, variant, parameters }, batchIndex) => {
    const starts = Array.from({ length: Math.ceil(seeds / SEEDS_PER_JOB) }, (_, n) => n);
    return starts.map((n) => {
      const last = Math.min(seeds, (n + 1) * SEEDS_PER_JOB);
      return {
        place: batchIndex,
        scenario,
        variant,
        parameters,
        seeds: { first: n * SEEDS_PER_JOB + 1, last },
      };
    });
  });
}

/**
 * Runs the jobs and returns one tally per batch.
 * @param protocol the user's protocol, if the jobs are not for lessons
 */
export async function tallyJobs(
  jobs: readonly Job[],
  cores: number,
  onProgress: (done: number, of: number) => void,
  protocol: ProtocolOrigin | null = null,
): Promise<readonly Tally[]> {
  const totalRuns = jobs.reduce((sum, { seeds }) => sum + countRuns(seeds), 0);
  const done = Array.from(jobs, () => NO_RUNS);
  const queue = jobs.entries();
  let runs = 0;
  onProgress(runs, totalRuns);
  const workers = Array.from({ length: Math.min(cores, jobs.length) }, () => {
    return runWorker(startWorker(protocol), queue, (index, tally) => {
      done[index] = tally;
      runs += tally.runs;
      onProgress(runs, totalRuns);
    });
  });
  await Promise.all(workers);
  return sumTallies(jobs, done);
}

/** Runs jobs on one worker until the queue is empty. Rejects if the worker fails. */
function runWorker(
  worker: Worker,
  queue: Iterator<[number, Job]>,
  onDone: (index: number, tally: Tally) => void,
): Promise<void> {
  let busyWith = -1;
  return new Promise((resolve, reject) => {
    const next = (): void => {
      const taken = queue.next();
      if (taken.done) {
        resolve(worker.terminate().then(() => undefined));
        return;
      }
      busyWith = taken.value[0];
      worker.postMessage(taken.value[1]);
    };
    worker.on('message', (tally: Tally) => {
      onDone(busyWith, tally);
      next();
    });
    worker.on('error', reject);
    next();
  });
}

/**
 * In Node 20, worker threads do not inherit the TypeScript loader, so a checkout starts each worker
 * with a script that registers it. The URLs are absolute, so any working directory will do.
 */
function startWorker(workerData: ProtocolOrigin | null): Worker {
  const type = extname(import.meta.url);
  const worker = new URL(`check-worker${type}`, import.meta.url);
  if (type === '.js') return new Worker(worker, { workerData });
  const loader = JSON.stringify(import.meta.resolve('tsx/esm/api'));
  const start = `import { register } from ${loader}; register(); await import("${worker.href}");`;
  return new Worker(new URL(`data:text/javascript,${encodeURIComponent(start)}`), { workerData });
}

function sumTallies(jobs: readonly Job[], done: readonly Tally[]): Tally[] {
  const tallies: Tally[] = [];
  jobs.forEach(({ place, seeds }, index) => {
    const tally = done[index];
    assert(tally !== undefined && tally.runs === countRuns(seeds), 'every job has finished');
    tallies[place] = addTallies(tallies[place] ?? NO_RUNS, tally);
  });
  return tallies;
}

function countRuns({ first, last }: SeedRange): number {
  return last - first + 1;
}
