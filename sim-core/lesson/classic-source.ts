/** The part of a classic's `protocol.ts` that students read and edit. */

const LESSON_PART = /\n\n {2}\/\/ The lesson\. [^]*/;

/**
 * Returns the algorithm as a user would write it, with an import from `lightcone`. The lesson's
 * texts are left out, because they give the answer, and an edit could make them false.
 */
export function toAlgorithmSource(file: string): string {
  return file.replace(LESSON_PART, '\n});\n').replaceAll("'#lightcone'", "'lightcone'");
}
