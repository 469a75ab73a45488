/** Captions of a live run. They are plain data, and the page may import this file. */
import type { Micros } from '../../../base/time.ts';

export interface CaptionText {
  /** What happened: "A’s put was rejected, because “car” already exists." */
  readonly text: string;
  /** Why it happened, or ''. */
  readonly reason: string;
}

export interface Caption extends CaptionText {
  /** Identifies the caption in its run, also after a rewind. */
  readonly id: number;
  readonly at: Micros;
  /** An action is the user's own, and progress is the least important. */
  readonly kind: 'action' | 'progress' | 'result' | 'finding';
  /** A finding's colour. */
  readonly tone?: 'violated' | 'observed' | 'refused';
  /** The claim that explains a finding in the lab. */
  readonly claim?: string;
  /** The caption's disc in the timeline: an index in the whole run, and a few words or ''. */
  readonly mark?: { readonly event: number; readonly label: string };
  /** Other events that the caption rests on, as indexes in the whole run. They stay in view. */
  readonly events?: readonly number[];
  readonly race?: Race;
  /** True if only time has to pass until the next caption, as before a timeout. */
  readonly isWait?: true;
  /** True for a sentence of a lesson's story. Playback waits until it can be read. */
  readonly isBeat?: true;
  /** True if the caption says where the run stands, instead of telling an event. */
  readonly isOutcome?: true;
}

/** Two overlapping calls on one key: their request ids, in the order of their execution. */
export interface Race {
  readonly first: string;
  readonly second: string;
}

/** The characters that fit the two lines. */
export const MAX_TEXT_LENGTH = 76;
export const MAX_REASON_LENGTH = 110;
/** An outcome stays on the screen, so its reason may be longer, in a smaller font. */
export const MAX_OUTCOME_LENGTH = 170;

export const MAX_HISTORY = 60;
/** A busy episode keeps more, because its discs are numbered from its first caption. */
export const MAX_EPISODE_HISTORY = 300;

export interface Narration {
  /** What the system is, and what to click. */
  readonly intro: CaptionText;
  /** The latest captions up to the view's time, oldest first. Each is worded as at its own time. */
  readonly history: readonly Caption[];
  /** One of the history's captions, worded for the view's time. Null until something happens. */
  readonly current: Caption | null;
  /** If the run makes no progress: a few words for the header, such as "2 calls are stuck". */
  readonly stall?: string;
}

/** Returns the rest of a sentence that is too long for the first line, or ''. */
export function readContinuation({ text, reason }: CaptionText): string {
  return text.endsWith('.') ? '' : reason.replace(/\. .*/, '.');
}
