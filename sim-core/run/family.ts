/**
 * A family: the lessons about one system, as a folder with a manifest. Plain data, so that a list
 * of families costs nothing; its charts are loaded when one of its lessons runs.
 */
import type { Guide } from '../trace/guide.ts';
import type { Lesson, ThemeWords } from './lesson.ts';

/** @public */
export interface Family {
  /** Its folder, and how the names of its lessons begin: `raft`. */
  readonly id: string;
  /** "Raft" */
  readonly title: string;
  /** What runs, in one sentence. */
  readonly about: string;
  /** Among the families, as in a course: the lowest comes first. */
  readonly place: number;
  /** Where its rules come from: each lesson's source is in one of them. */
  readonly documents: readonly string[];
  /** In the order of a course. */
  readonly lessons: readonly Lesson[];
  /** Themes that only it has; those of all are in `scenarios/themes.ts`. */
  readonly themes?: readonly ThemeWords[];
  /** Folders of `sim-core/protocols` whose files a reader may want to see. */
  readonly protocols: readonly string[];
  /** How its runs are to be read. */
  readonly guide: Guide;
}
