/**
 * Worker pool for `check` and `explore --swarm`. The jobs are the same for any number
 * of cores, and an idle worker takes the next job. `check` adds its tallies in seed order.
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

export const MAX_CORES = 256;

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
  const done = new Map<Job, Tally>();
  let runs = 0;
  onProgress(runs, totalRuns);
  const workers = { script: 'check-worker', data: protocol, count: Math.min(cores, jobs.length) };
  await runJobs(workers, jobs.values(), (job, tally: Tally) => {
    done.set(job, tally);
    runs += tally.runs;
    onProgress(runs, totalRuns);
  });
  return sumTallies(jobs, done);
}

export interface Workers {
  /** The name of a file in this folder, without its extension. */
  readonly script: string;
  /** The `workerData` of every worker. */
  readonly data: unknown;
  readonly count: number;
}

/** Gives each idle worker the next job until the queue is empty. Rejects if a worker fails. */
export async function runJobs<Input, Output>(
  { script, data, count }: Workers,
  queue: Iterator<Input>,
  onDone: (job: Input, result: Output) => void,
): Promise<void> {
  const workers = Array.from({ length: count }, () => startWorker(script, data));
  try {
    await Promise.all(workers.map((worker) => runWorker(worker, queue, onDone)));
  } finally {
    await Promise.all(workers.map((worker) => worker.terminate()));
  }
}

function runWorker<Input, Output>(
  worker: Worker,
  queue: Iterator<Input>,
  onDone: (job: Input, result: Output) => void,
): Promise<void> {
  return new Promise((resolve, reject) => {
    const next = (): void => {
      const taken = queue.next();
      if (taken.done) return resolve();
      worker.once('message', (result: Output) => {
        onDone(taken.value, result);
        next();
      });
      worker.postMessage(taken.value);
    };
    worker.on('error', reject);
    next();
  });
}

/**
 * In Node 20, worker threads do not inherit the TypeScript loader, so a checkout starts each worker
 * with a script that registers it. The URLs are absolute, so any working directory will do.
 */
function startWorker(script: string, workerData: unknown): Worker {
  const type = extname(import.meta.url);
  const worker = new URL(script + type, import.meta.url);
  if (type === '.js') return new Worker(worker, { workerData });
  const loader = JSON.stringify(import.meta.resolve('tsx/esm/api'));
  const start = `import { register } from ${loader}; register(); await import("${worker.href}");`;
  return new Worker(new URL(`data:text/javascript,${encodeURIComponent(start)}`), { workerData });
}

function sumTallies(jobs: readonly Job[], done: ReadonlyMap<Job, Tally>): Tally[] {
  const tallies: Tally[] = [];
  jobs.forEach((job) => {
    const { place, seeds } = job;
    const tally = done.get(job);
    assert(tally !== undefined && tally.runs === countRuns(seeds), 'every job has finished');
    tallies[place] = addTallies(tallies[place] ?? NO_RUNS, tally);
  });
  return tallies;
}

function countRuns({ first, last }: SeedRange): number {
  return last - first + 1;
}
