/**
 * Worker pool for running many seeds on all cores, such as the 100 runs after a lesson's question.
 * Seeds are split into small batches, and an idle worker takes the next batch. Results are reported
 * as they arrive, so that they can be drawn early.
 */
import type { JobResult } from '../../sim-core/jobs/schemas.ts';
import type { SeedRange } from '../../sim-core/reports/sample.ts';
import type { RunSpec } from '../../sim-core/spec/spec.ts';
import { trackPending } from '../ui/page/loads.ts';
import type { WorkerRequest, WorkerResponse } from '../worker/messages.ts';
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

export interface WorkerPool {
  /** Cancels the remaining batches. */
  stop(): void;
}

/** Sampling jobs: the outcomes of the runs, the rates of all claims, or the rate of one claim. */
type Kind = 'outcomes' | 'sample' | 'endings';

export interface PoolCallbacks<RequestKind extends Kind> {
  /** @param jobIndex index of the spec in the request */
  onResult(jobIndex: number, result: JobResult<RequestKind>, batchIndex: number): void;
  /** Called at the end, with null on success or with an error message. */
  onDone(error: string | null): void;
}

const DEFAULT_BATCH_SIZE = 10;
/** Each worker uses about 50 MB. */
const MAX_WORKERS = 8;
/** Phones also report eight cores, but have less memory and overheat. */
const MAX_PHONE_WORKERS = 3;

interface SeedBatch {
  readonly id: number;
  readonly spec: RunSpec;
  readonly seeds: SeedRange;
  readonly claim: string;
  readonly jobIndex: number;
}

export function runSeeds<RequestKind extends Kind>(
  type: RequestKind,
  jobs: readonly SeedJob[],
  callbacks: PoolCallbacks<RequestKind>,
): WorkerPool {
  const release = trackPending();
  const batches = jobs.flatMap(splitIntoBatches);
  let remaining = batches.length;
  const limit = matchMedia('(pointer: coarse)').matches ? MAX_PHONE_WORKERS : MAX_WORKERS;
  const size = Math.min(navigator.hardwareConcurrency || 1, limit, batches.length);
  const workers = Array.from({ length: size }, () => nextWorker(jobs[0]?.spec.code));
  const stop = (): void => {
    for (const worker of workers) worker.terminate();
    release();
  };
  const end = (error: string | null): void => {
    stop();
    callbacks.onDone(error);
  };
  for (const worker of workers) {
    let batch = batches.shift();
    worker.addEventListener('message', ({ data }: MessageEvent<WorkerResponse>) => {
      if (data.type === 'inputError' || data.type === 'internalError') return end(data.error);
      if (data.type !== 'job' || !data.isOver || !batch) return;
      // The request determines the type of the result.
      callbacks.onResult(batch.jobIndex, data.result as JobResult<RequestKind>, batch.id);
      remaining--;
      if (remaining === 0) return end(null);
      batch = batches.shift();
      if (batch) worker.postMessage(toRequest(type, batch));
    });
    worker.addEventListener('error', () => end('The runs could not be computed.'));
    if (batch) worker.postMessage(toRequest(type, batch));
  }
  return { stop };
}

function toRequest(job: Kind, { jobIndex: _, ...batch }: SeedBatch): WorkerRequest {
  return { type: 'job', job, ...batch };
}

function splitIntoBatches(jobs: SeedJob, jobIndex: number): SeedBatch[] {
  const { spec, seeds, first: from = 1, batchSize = DEFAULT_BATCH_SIZE, claim = '' } = jobs;
  return Array.from({ length: Math.ceil((seeds - from + 1) / batchSize) }, (_, number) => {
    const first = from + number * batchSize;
    const last = Math.min(first + batchSize - 1, seeds);
    return { id: number, spec, seeds: { first, last }, claim, jobIndex };
  });
}
