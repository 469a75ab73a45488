/**
 * Corrections of a rule or a claim, which changed released runs or their verdicts. Each family
 * lists its own, from which a test generates the index in `docs/reference/corrections.md`.
 */
import type { Pattern } from '../kernel/events/pattern.ts';
import type { ScriptedFault } from '../kernel/schedule/script.ts';
import type { Intervention, RunSpec } from '../spec/spec.ts';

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
  /** Parts that no longer exist. An old link may name them in an edit. */
  readonly removedParts?: readonly RemovedPart[];
  /** The lesson's faults before the correction. An old link's edits were checked against them. */
  readonly formerScript?: (spec: RunSpec, script: Script) => Script;
  /** User-facing description of the correction. */
  readonly sentence: string;
}

type Script = readonly ScriptedFault[];

interface RemovedPart {
  readonly node: string;
  readonly name: string;
  readonly timers: Readonly<Record<string, true>>;
}

/** A lesson as a release had it. This tells whether a link can come from that release. */
export interface FormerLesson {
  readonly release: string;
  readonly lesson: string;
  /** The variants and parameters that were added after the release. */
  readonly lacks?: readonly string[];
  /** The release's default seed, if it has changed since. */
  readonly seed?: number;
}
