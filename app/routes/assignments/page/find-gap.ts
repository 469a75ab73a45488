/** The lines of a student's file at which the editor opens and folds. Lines count from 1. */
import { GAP_COMMENT } from '../../../../sim-core/teaching/students-copy.ts';

/** Returns the line below the gap's comment. If it is deleted, the starter shows its place. */
export function findGap(text: string, starter: string): number {
  const lines = toLines(text);
  const given = toLines(starter);
  const marked = lines.findIndex(isGap);
  if (marked >= 0) return marked + 2;
  const above = given.slice(0, Math.max(0, given.findIndex(isGap))).findLast(Boolean) ?? '';
  const anchor = lines.indexOf(above);
  const isUnique = above !== '' && anchor >= 0 && anchor === lines.lastIndexOf(above);
  if (isUnique) return Math.min(anchor + 2, lines.length);
  const changed = lines.findIndex((line, index) => line !== given[index]);
  return Math.max(0, changed) + 1;
}

/** Returns the line after which the rest is the grader's, or null. It never hides a gap. */
export function findGraderPart(text: string, gap: number): number | null {
  const lines = toLines(text);
  const line = lines.findIndex((one) => one.startsWith(GRADER_COMMENT)) + 1;
  return line > Math.max(gap, lines.findLastIndex(isGap) + 1) ? line : null;
}

const GRADER_COMMENT = '// The grader uses its own copy of everything below';

function isGap(line: string): boolean {
  return line.includes(GAP_COMMENT);
}

function toLines(text: string): string[] {
  return text.split(/\r\n?|\n/).map((line) => line.trim());
}
