/** Findings of the tidy rules. */
export interface Finding {
  readonly path: string;
  /** Line number from 1, or 0 if the finding is about the whole file. */
  readonly line: number;
  readonly sentence: string;
}

/** A rule is a pure function, so a test can pass it an example. Paths are relative and use `/`. */
export type TidyRule = (path: string, source: string) => readonly Finding[];

export function formatFinding({ path, line, sentence }: Finding): string {
  return line === 0 ? `${path}: ${sentence}` : `${path}:${line}: ${sentence}`;
}

export function isSource(path: string): boolean {
  return /\.tsx?$/.test(path);
}

/** True for tests and test helpers, to which the import table does not apply. */
export function isTest(path: string): boolean {
  return /\.test\.tsx?$/.test(path) || path.split('/').includes('testing');
}
