/** Gradebook output: the class as CSV, with one row per student. */
import { spreadsheetCell } from '../../../sim-core/base/spreadsheet.ts';
import type { MarkedAnswer } from '../../../sim-core/teaching/mark.ts';
import { computeScore, type GradedClass } from './class-table.ts';
import type { GradedStudent } from './class.ts';

/** RFC 4180, with the byte order mark that Excel needs to read UTF-8. */
export function writeGradebook({ asked, students }: GradedClass): string {
  const questions = asked.map(({ title, variant }, index) => {
    return `${index + 1}. ${title}${variant === null ? '' : ` (${variant})`}`;
  });
  const header = ['Name', 'ID', 'Email', 'Right', 'Out of', ...questions];
  const hasCode = students.some(({ failure }) => failure !== undefined);
  const notes = ['Typed name', 'Other engine', 'Source', ...(hasCode ? FAILURE_HEADINGS : [])];
  const rows = [[...header, ...notes], ...students.map(toRow)];
  const lines = rows.map((row) => row.map((cell) => spreadsheetCell(cell, ',')).join(','));
  // The command ends its output with \n, which completes the last CRLF.
  return `\ufeff${lines.join('\r\n')}\r`;
}

const FAILURE_HEADINGS = ['Failed claim', 'Why', 'Reproduce'];

function toRow(student: GradedStudent): readonly (string | number)[] {
  const { called, id, email, typedName, otherEngines, files, marks, failure } = student;
  const { right, of } = computeScore(student);
  const notes = [typedName ?? '', otherEngines.join(' '), files.join(' | ')];
  if (failure !== undefined) {
    notes.push(failure?.claim ?? '', failure?.sentence ?? '', failure?.reproduce ?? '');
  }
  return [called, id ?? '', email ?? '', right, of, ...marks.map(toPoints), ...notes];
}

function toPoints(marked: MarkedAnswer | null): string | number {
  if (marked === null) return '';
  return marked.mark === 'unread' ? 'not marked' : Number(marked.mark === 'right');
}
