/** The manual as the page receives it. `scripts/manual/` builds it from the Markdown files. */
import type { Root } from 'hast';

export interface PageGroup {
  readonly title: string;
  readonly pages: readonly PageEntry[];
}

interface PageEntry {
  /** The route after `#/docs/`, such as `guide/live`. */
  readonly path: string;
  readonly label: string;
  /** The page's first sentence. */
  readonly summary: string;
}

export interface ManualPage {
  readonly title: string;
  /** The rendered page, without its title. */
  readonly tree: Root;
  readonly headings: readonly Heading[];
  /** The text of the examples that the page can open, by file name. */
  readonly examples: Readonly<Record<string, string>>;
  /** The ids of the lessons whose runs the page's pictures show. */
  readonly lessons: readonly string[];
  /** Empty unless the page is the tutorial. */
  readonly steps: readonly TutorialStep[];
}

export interface Heading {
  /** As on GitHub. */
  readonly id: string;
  readonly text: string;
}

export interface TutorialStep {
  /** The protocol as it is after this step. */
  readonly source: string;
  /** The first line that the step adds, or 0. */
  readonly line: number;
  /** The variant that the step's command names. */
  readonly variant?: string;
}

/** The text between two headings. The search finds these. */
export interface Passage {
  readonly path: string;
  readonly page: string;
  /** Null above a page's first section. */
  readonly heading: Heading | null;
  readonly text: string;
}
