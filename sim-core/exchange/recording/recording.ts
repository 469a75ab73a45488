/**
 * A recording: what there is to look at in a run, wherever it comes from. It knows no lesson, no
 * variant and no seed. As a file it is described in `docs/recording-format.md`.
 */
import type { ConflictOutcome, Verdict } from '../../checkers/claim.ts';
import type { Measured } from '../../checkers/measure.ts';
import type { LinkKind } from '../../run/spec.ts';
import type { TraceData } from '../../trace/columns.ts';

export const FORMAT = 'lightcone-recording';
export const VERSION = 1;

/** Bytes of a file, and letters of its text. */
export const LARGEST_RECORDING = 50_000_000;

/** As many as a run may have. */
export const MOST_EVENTS = 1_000_000;

export const MOST_NODES = 256;
/** That a node has at one time, and that a part has. */
export const MOST_PARTS = 10_000;
export const MOST_VARIABLES = 200;

/** From the first event to the last, in microseconds: an hour and eleven minutes. */
export const LONGEST = 0xffffffff;

/** The units that the times in a file can have. */
export const TIME_UNITS = ['s', 'ms', 'us', 'ns'] as const;
export type TimeUnit = (typeof TIME_UNITS)[number];

export interface Recording {
  /** '' for none. */
  readonly title: string;
  readonly links: LinkKind;
  /** What the clock of the log said when the trace's time was 0, in microseconds. */
  readonly begins: number;
  readonly trace: TraceData;
  readonly verdicts: readonly RecordedVerdict[];
  readonly measured: readonly Measured[];
  /** Sentences about what was not as it should be in the file, and was mended or passed over. */
  readonly notices: readonly string[];
}

/** A verdict with what a lesson knows of its claim, as far as a viewer needs it. */
export interface RecordedVerdict extends Verdict {
  /** What is claimed, as a sentence. */
  readonly promise?: string;
  /** The document that the claim was drawn from. */
  readonly source?: string;
  /** What became of a conflict, where this verdict shows one. */
  readonly conflict?: ConflictOutcome;
  /** It was only hoped for: that it stays away is no alarm. */
  readonly hoped?: true;
}

export function tooLarge(bytes: number): string {
  return `A recording has at most ${LARGEST_RECORDING} bytes, and this has ${bytes}.`;
}
