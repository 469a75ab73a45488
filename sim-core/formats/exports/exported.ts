/** Exported: a recording in another tool's format. */
export interface Exported {
  readonly text: string;
  /** What the text leaves out or changes, and how to read it. The text has these notes too. */
  readonly notes: readonly string[];
}
