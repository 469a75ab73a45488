/**
 * Lesson families. A family is a folder with a manifest and the lessons about one system.
 *
 * The manifest is plain data, so listing families is cheap. State machines are loaded only when a
 * lesson runs.
 */
import type { Guide } from '../trace/guide.ts';
import type { FaultModel } from './fault-model.ts';
import type { Introduction } from './introduction.ts';
import type { Lesson, ThemeInfo } from './lesson.ts';
import type { Correction, FormerLesson } from './correction.ts';

export interface Family {
  /** Folder name and prefix of the family's lesson ids: `raft`. */
  readonly id: string;
  /** The system's name in the gallery, in words that a newcomer knows: "RPC over ZeroMQ". */
  readonly title: string;
  /** One-sentence description of the system. */
  readonly about: string;
  /** Source documents for the protocol rules. Each lesson's source must be one of them. */
  readonly documents: readonly string[];
  /** Lessons in teaching order. */
  readonly lessons: readonly Lesson[];
  /** The fault-free runs that show how the family's systems work. */
  readonly introductions?: readonly Introduction[];
  /** Themes specific to this family. Shared themes are in `scenarios/themes.ts`. */
  readonly themes?: readonly ThemeInfo[];
  /** Folders of `scenarios/` whose rules are shown to the user: `raft/protocol`, `shared/redis`. */
  readonly protocols: readonly string[];
  /** What the fixed and correct variants assume, unless their lesson has its own model. */
  readonly faultModel?: FaultModel;
  /** The corrections that changed its released runs or verdicts, the oldest first. */
  readonly corrections?: readonly Correction[];
  readonly formerLessons?: readonly FormerLesson[];
  /** Display names and hints for presenting the family's runs. */
  readonly guide: Guide;
  /**
   * True to let runs skip the events that no monitor or gauge lists in its `eventKinds`. It is not
   * the default, because a wrapper may copy that list from a built-in monitor and read more.
   */
  readonly declaresEvents?: true;
  /** True if `check` fails when a binomial test rejects a stated rate. By default it only warns. */
  readonly hasStrictRates?: true;
}

/** A family without its lessons, which are most of its size. */
export type FamilyInfo = Omit<Family, 'lessons' | 'introductions'>;
