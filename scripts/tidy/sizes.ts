/**
 * Line length limit. The formatter wraps code, and this rule covers strings and comments. Lint
 * limits the sizes of files, functions and parameter lists.
 */
import { extractCode } from './code.ts';
import type { Finding } from './finding.ts';
import { isSource } from './finding.ts';

const MAX_LINE_LENGTH = 100;

export function checkLineLengths(path: string, source: string): readonly Finding[] {
  if (!isSource(path) && !path.endsWith('.css')) return [];
  const lines = source.split('\n');
  // A lesson paragraph is one string of any length, so that a diff shows it whole.
  const code = isLesson(path) ? extractCode(path, source).split('\n') : lines;
  return lines.flatMap((text, index) => {
    if (text.length <= MAX_LINE_LENGTH) return [];
    const length = [...text].length;
    const isParagraph = (code[index] ?? '').replaceAll(/\s+/g, ' ').length < MAX_LINE_LENGTH / 2;
    // The formatter does not wrap an import of one name, and generated lists have long ones.
    if (length <= MAX_LINE_LENGTH || text.startsWith('import ') || (isLesson(path) && isParagraph))
      return [];
    return [
      {
        path,
        line: index + 1,
        sentence: `the line has ${length} characters; the limit is ${MAX_LINE_LENGTH}`,
      },
    ];
  });
}

function isLesson(path: string): boolean {
  return /^scenarios\/.*\/lesson\.ts$/.test(path);
}
