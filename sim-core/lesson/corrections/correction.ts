/** A correction of a rule or a claim, which changed released runs or their verdicts. */
import type { Pattern } from '../../kernel/events/pattern.ts';
import type { Intervention } from '../../spec/spec.ts';

/** A correction applies to a run that meets all of its conditions. */
export interface Correction {
  /** The last release with the old runs. */
  readonly after: string;
  readonly lessons: readonly string[];
  /** Defaults to every variant. */
  readonly variants?: readonly string[];
  /** Only runs in which the link sets this parameter above this value. */
  readonly above?: readonly [parameter: string, value: number];
  /** Only runs with an edit. Unlike `events`, this also recognises a delayed message. */
  readonly isEdited?: true;
  /** Only runs with an edit of this kind. */
  readonly edit?: Intervention['do'];
  /** Only runs that now contain one of these events. */
  readonly events?: readonly Pattern[];
  /** The claims whose verdicts can change although the run and its fingerprint stay the same. */
  readonly claims?: readonly string[];
  /** True if it only makes those claims not exercised, and so explains no other difference. */
  readonly isUnexercised?: true;
  /** User-facing description of the correction. */
  readonly sentence: string;
}
