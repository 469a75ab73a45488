/** What the generic captions read, and what a lesson's narrator adds to them. */
import type { Micros } from '../../../base/time.ts';
import type { Verdict } from '../../../checkers/claims/claim.ts';
import type { LiveSettings } from '../../../lesson/live.ts';
import type { TraceEvent } from '../../../trace/event.ts';
import type { Guide } from '../../../trace/guide.ts';
import type { Trace } from '../../../trace/trace.ts';
import type { PreparedRun } from '../../prepare.ts';
import type { CaptionText } from './caption.ts';
import type { Draft, Narrator } from './narrator.ts';
import type { RunScene } from './scene.ts';

export interface Telling {
  readonly scene: RunScene;
  readonly narrator: Narrator;
  readonly guide: Guide;
  /** Returns the events so far, without the states. */
  openTrace(): Trace;
}

/** The end of a simulated instant. */
export interface Instant {
  readonly now: Micros;
  /** The time of the next instant, or `Infinity`. The user may still act before it. */
  readonly next: Micros;
  /** True if nothing more happens, except by the user's actions. */
  readonly isAtRest: boolean;
  /** Returns the verdicts that the run would get if it ended now, where its end decides them. */
  readonly judge: () => readonly Verdict[];
}

export interface TimedOutcome {
  readonly at: Micros;
  readonly draft: Draft;
  readonly stall?: string;
}

export type NarrateScript = (
  prepared: PreparedRun,
  settings: LiveSettings,
) => (telling: Telling) => ScriptNarrator;

/** The narrator of a run that has a script, and so goes on without the user. */
export interface ScriptNarrator extends Narrator {
  /** A caption outranks lesser ones only for this long. */
  readonly readingTime: Micros;
  /** True while the lesson's story tells the run, and says which calls wait. */
  readonly isFollowed: boolean;
  /** True while the outcome stands. */
  readonly hasOutcome: boolean;
  /** Returns the opening caption. */
  open(generic: CaptionText): CaptionText;
  /** Sees every event, and returns true if `tell` needs it. */
  see(event: TraceEvent, entered?: readonly string[]): boolean;
  /** Returns all captions of the instant, given its actions and findings. */
  tellInstant(told: readonly Draft[], breaches: readonly Verdict[]): Draft[];
  /** Lists the wordings of the outcome from now until the next instant, in order. */
  planOutcome(instant: Instant): readonly TimedOutcome[];
  /** Lets the outcome stand until there is news. Returns false if it stood already. */
  beginOutcome(): boolean;
  /** Fits any caption to the screen. */
  reword<Words extends CaptionText>(words: Words): Words;
  explainEnd(draft: Draft, verdict: Verdict, instant: Instant): Draft;
  tellCleanEnd(verdicts: readonly Verdict[], instant: Instant): TimedOutcome;
}
