/**
 * Recording: the displayable content of a run from any source, without a lesson, variant or seed.
 * `docs/reference/recording-format.md` describes the file format.
 */
import type { ConflictOutcome, Verdict } from '../../../checkers/claims/claim.ts';
import type { CycleEdge } from '../../../checkers/claims/evidence.ts';
import type { Measurement } from '../../../checkers/claims/measure.ts';
import type { LinkKind } from '../../../spec/spec.ts';
import type { TraceData } from '../../../trace/columns.ts';

export const FORMAT = 'lightcone-recording';
export const VERSION = 1;

/** Maximum size, both in bytes of the file and in characters of its text. */
export const MAX_RECORDING_BYTES = 50_000_000;

/** The same limit as for a run. */
export const MAX_EVENTS = 1_000_000;

export const MAX_NODES = 256;
/** Limits on a node's parts at any one time, and on a part's variables. */
export const MAX_PARTS = 10_000;
export const MAX_VARIABLES = 200;

/** Maximum time from the first event to the last, in microseconds (1 h 11 min). */
export const MAX_DURATION = 0xffffffff;

/** Time units that a file may use. */
export const TIME_UNITS = ['s', 'ms', 'us', 'ns'] as const;
export type TimeUnit = (typeof TIME_UNITS)[number];

export interface Recording {
  /** Empty if there is no title. */
  readonly title: string;
  /** What a converter recognised and assumed. */
  readonly summary?: string;
  readonly links: LinkKind;
  /** The log's timestamp at trace time 0, in microseconds. */
  readonly begins: number;
  readonly trace: TraceData;
  readonly verdicts: readonly RecordedVerdict[];
  readonly measured: readonly Measurement[];
  /** Messages about defects in the file that were repaired or ignored. */
  readonly notices: readonly string[];
}

/** A verdict with the details of its claim that the page needs. */
export interface RecordedVerdict extends Verdict {
  /** A few words that name the outcome, such as "Key 2 is not linearizable". */
  readonly title?: string;
  /** The event that fails, at which the page opens. For an operation, its `begin`. */
  readonly culprit?: number;
  /** A cycle of dependencies between transactions, which the page draws. */
  readonly cycle?: readonly CycleEdge[];
  /** The claim as a sentence. */
  readonly promise?: string;
  /** The document that the claim comes from. */
  readonly source?: string;
  /** The outcome of the conflict, if this verdict shows one. */
  readonly conflict?: ConflictOutcome;
  /** True if the claim is optional, so that a violation is not shown as a failure. */
  readonly hoped?: true;
}

export function describeTooLarge(bytes: number): string {
  return `This recording has ${bytes} bytes. The limit is ${MAX_RECORDING_BYTES}.`;
}
