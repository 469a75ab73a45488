/**
 * Worker pool for running many seeds on all cores, such as the 100 runs after a lesson's question.
 * Each batch of seeds is a job of its own, so that its result can be drawn early.
 */
import { splitSeeds } from '../../sim-core/jobs/job.ts';
import type { JobResult } from '../../sim-core/jobs/schemas.ts';
import { upgradeSpec } from '../../sim-core/spec/protocol-link.ts';
import type { RunSpec } from '../../sim-core/spec/spec.ts';
import { trackPending } from '../ui/page/loads.ts';
import { runAllInWorkers } from '../worker/run-in-workers.ts';
import { nextWorker } from '../worker/start-worker.ts';

/** The seeds to run for one spec, from `first` to `seeds`. */
export interface SeedJob {
  readonly spec: RunSpec;
  readonly seeds: number;
  /** Defaults to 1. */
  readonly first?: number;
  /** Number of seeds per batch. Defaults to 10. */
  readonly batchSize?: number;
  /** The claim whose outcomes are requested. */
  readonly claim?: string;
}

/** Sampling jobs: the outcomes of the runs, the rates of all claims, or the rate of one claim. */
type Kind = 'outcomes' | 'sample' | 'endings';

export interface PoolCallbacks<RequestKind extends Kind> {
  /** Receives the batches in the order of their specs and seeds. */
  onResult(result: JobResult<RequestKind>, specIndex: number): void;
  /** Called at the end, with null on success or with an error message. */
  onDone(error: string | null): void;
}

/** Each worker uses about 50 MB. */
const MAX_WORKERS = 8;
/** Phones also report eight cores, but have less memory and overheat. */
const MAX_PHONE_WORKERS = 3;

/** Returns the number of workers that one computation may use. */
export function countWorkers(): number {
  const limit = matchMedia('(pointer: coarse)').matches ? MAX_PHONE_WORKERS : MAX_WORKERS;
  return Math.min(navigator.hardwareConcurrency || 1, limit);
}

/** Returns a function that cancels the remaining batches. */
export function runSeeds<RequestKind extends Kind>(
  job: RequestKind,
  jobs: readonly SeedJob[],
  callbacks: PoolCallbacks<RequestKind>,
): () => void {
  const release = trackPending();
  const batches = jobs.flatMap(({ spec, seeds: last, first = 1, batchSize = 10, claim = '' }, at) =>
    splitSeeds({ first, last }, batchSize).map((seeds) => ({
      at,
      request: { job: job as Kind, spec: upgradeSpec(spec), seeds, claim },
    })),
  );
  const length = Math.min(countWorkers(), batches.length);
  const workers = Array.from({ length }, () => nextWorker(batches[0]?.request.spec.code));
  const stop = (): void => {
    stopWorkers();
    release();
  };
  const end = (error: string | null): void => {
    stop();
    callbacks.onDone(error);
  };
  const requests = batches.map(({ request }) => request);
  let done = 0;
  const stopWorkers = runAllInWorkers(requests, workers, (response) => {
    if ('error' in response) return end(response.error || 'The runs could not be computed.');
    if (response.type !== 'job' || !response.isOver) return;
    // The request determines the type of the result.
    callbacks.onResult(response.result as JobResult<RequestKind>, batches[done++]!.at);
    if (done === batches.length) end(null);
  });
  return stop;
}
