/**
 * Commentators: captions in one lesson's own terms. The narrator of all lessons still tells the
 * story, the faults and the actions, and asks the commentator in place of its generic sentences.
 */
import type { Verdict } from '../../../checkers/claims/claim.ts';
import type { TraceEvent } from '../../../trace/event.ts';
import type { CaptionText } from './caption.ts';
import type { Draft, NarratedOptions, Scene } from './narrator.ts';

export interface CommentedOptions extends NarratedOptions {
  readonly comment?: () => Commentator;
}

export interface Commentator {
  /**
   * Gets the events of every instant, without steps. A draft of the kind `finding`, with
   * its `claim`, tells a violation in place of the checker's sentence, and may tell a repeat. A
   * draft with a `call` replaces the generic caption of that call's result.
   */
  tell(events: readonly TraceEvent[], scene: Scene): readonly Draft[];
  /** Words a claim that is violated when the run is finished, or returns null. */
  tellEnd?(verdict: Verdict, scene: Scene): CaptionText | null;
  /** Says where things stand, and changes nothing. Null leaves that to the generic rules. */
  summarise(scene: Scene): Outcome | null;
}

/** Where a run stands when it stalls, loops or settles. */
export interface Outcome extends CaptionText {
  /** If the run makes no progress: a few words for the header, such as "P1 and P3 are blocked". */
  readonly stall?: string;
  /** The events that the sentences rest on. The timeline keeps them in view. */
  readonly events?: readonly number[];
}
