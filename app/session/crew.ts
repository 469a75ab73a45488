/**
 * Worker pool for running many seeds on all cores, such as the 100 runs after a lesson's question.
 * Seeds are split into small batches, and an idle worker takes the next batch. Results are reported
 * as they arrive, so that they can be drawn early.
 */
import type { SeedRange } from '../../sim-core/explore/tally.ts';
import type { RunSpec } from '../../sim-core/run/spec.ts';
import { wait } from '../page/loads.ts';
import type { Ask, Tell } from '../worker/messages.ts';
import { nextWorker } from '../worker/begin.ts';

/** A range of seeds to run for one spec, up to `seeds`. */
export interface SeedsWanted {
  readonly spec: RunSpec;
  readonly seeds: number;
  /** Defaults to 1. */
  readonly first?: number;
  /** Number of seeds per batch. Defaults to 10. */
  readonly batchSize?: number;
  /** The claim whose outcomes are requested. */
  readonly claim?: string;
}

export interface Crew {
  /** Cancels the remaining batches. */
  stop(): void;
}

/** Request kinds: the outcomes of the runs, the rates of all claims, or the rate of one claim. */
type Kind = 'often' | 'tally' | 'endings';

export interface CrewTold<Asked extends Kind> {
  /** @param place index of the spec in the request */
  onResult(place: number, answer: Extract<Tell, { tell: Asked }>): void;
  /** Called at the end, with null on success or with an error message. */
  onDone(trouble: string | null): void;
}

const HAND = 10;
/** Each worker uses about 50 MB. */
const MOST_WORKERS = 8;
/** Phones also report eight cores, but have less memory and overheat. */
const MOST_ON_A_PHONE = 3;

interface Hand {
  readonly id: number;
  readonly spec: RunSpec;
  readonly seeds: SeedRange;
  readonly claim: string;
  readonly jobIndex: number;
}

export function runSeeds<Asked extends Kind>(
  ask: Asked,
  wanted: readonly SeedsWanted[],
  told: CrewTold<Asked>,
): Crew {
  const isOver = wait();
  const hands = wanted.flatMap(handsOf);
  let left = hands.length;
  const most = matchMedia('(pointer: coarse)').matches ? MOST_ON_A_PHONE : MOST_WORKERS;
  const size = Math.min(navigator.hardwareConcurrency || 1, most, hands.length);
  const workers = Array.from({ length: size }, nextWorker);
  const stop = (): void => {
    for (const worker of workers) worker.terminate();
    isOver();
  };
  const end = (trouble: string | null): void => {
    stop();
    told.onDone(trouble);
  };
  const isAnswer = (tell: Tell): tell is Extract<Tell, { tell: Asked }> => tell.tell === ask;
  for (const worker of workers) {
    let hand = hands.shift();
    worker.addEventListener('message', ({ data }: MessageEvent<Tell>) => {
      if (data.tell === 'wrong' || data.tell === 'broken') return end(data.error);
      if (!isAnswer(data) || !hand) return;
      told.onResult(hand.jobIndex, data);
      left--;
      if (left === 0) return end(null);
      hand = hands.shift();
      if (hand) worker.postMessage(asked(ask, hand));
    });
    worker.addEventListener('error', () => end('The runs could not be computed.'));
    if (hand) worker.postMessage(asked(ask, hand));
  }
  return { stop };
}

function asked(ask: Kind, { jobIndex: _, ...hand }: Hand): Ask {
  return { ask, ...hand };
}

function handsOf(wanted: SeedsWanted, place: number): Hand[] {
  const { spec, seeds, first: from = 1, batchSize = HAND, claim = '' } = wanted;
  return Array.from({ length: Math.ceil((seeds - from + 1) / batchSize) }, (_, number) => {
    const first = from + number * batchSize;
    const last = Math.min(first + batchSize - 1, seeds);
    return { id: number, spec, seeds: { first, last }, claim, jobIndex: place };
  });
}
