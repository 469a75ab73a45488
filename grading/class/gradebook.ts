/** Gradebook output: the class as CSV, with one row per student. */
import { spreadsheetCell } from '../../sim-core/base/text/spreadsheet.ts';
import type { GradedClass, GradedStudent, Mark } from './graded-class.ts';
import { isForPerson } from './free-text.ts';
import { computePoints, computeScore, countUnmarked, describeFailure } from './summary.ts';
import {
  describeQuestion,
  formatSaved,
  getCredit,
  hasPartialCredit,
  listReasons,
} from './summary.ts';

type Column = readonly [heading: string, read: (student: GradedStudent) => string | number];

/** RFC 4180, with the byte order mark that Excel needs to read UTF-8. */
export function writeGradebook(graded: GradedClass): string {
  const columns = listColumns(graded);
  const rows = [
    columns.map(([heading]) => heading),
    ...graded.students.map((student) => columns.map(([, read]) => read(student))),
  ];
  const lines = rows.map((row) => row.map((cell) => spreadsheetCell(cell, ',')).join(','));
  return `\ufeff${lines.join('\r\n')}\r\n`;
}

function listColumns(graded: GradedClass): readonly Column[] {
  const { asked, students, isOneAssignment } = graded;
  const remarks: readonly Column[] = [
    ['Flags', ({ flags }) => flags.join(' | ')],
    [
      'Notes',
      (one) => [...listReasons(one), ...(isOneAssignment ? [] : listFailures(one))].join(' | '),
    ],
  ];
  const hasRemarks = students.some((student) => remarks.some(([, read]) => read(student) !== ''));
  return [
    ['Name', ({ called }) => keepText(called)],
    ['ID', ({ id }) => keepText(id ?? '')],
    ['Email', ({ email }) => email ?? ''],
    ['Right', (student) => (student.isGraded ? computeScore(student).right : NOT_GRADED)],
    ['Out of', (student) => computeScore(student).of],
    ...(hasPartialCredit(graded) || asked.some(({ isFreeText }) => isFreeText) ? [POINTS] : []),
    ...asked.map((question, index): Column => {
      const heading = `${index + 1}. ${describeQuestion(question)}`;
      return [
        heading,
        ({ marks, isGraded }) => (isGraded ? toPoints(marks[index] ?? null) : NOT_GRADED),
      ];
    }),
    ['Typed name', ({ typedName }) => keepText(typedName ?? '')],
    ['Other engine', ({ otherEngines }) => otherEngines.join(' ')],
    ['Source', ({ files }) => files.join(' | ')],
    ...(isOneAssignment ? FAILURE_COLUMNS : []),
    ['Saved', ({ saved }) => (saved.some(Boolean) ? saved.map(describeSaved).join(' | ') : '')],
    ...listTextColumns(graded),
    ...(students.some((one) => countUnmarked(one) > 0) ? [UNMARKED] : []),
    ...(hasRemarks ? remarks : []),
  ];
}

const NOT_GRADED = 'not graded';
const POINTS: Column = ['Points', (one) => (one.isGraded ? computePoints(one) : NOT_GRADED)];
const UNMARKED: Column = ['Not marked', countUnmarked];

const FAILURE_COLUMNS: readonly Column[] = [
  ['Failed claim', ({ marks }) => marks[0]?.code?.failure?.claim ?? ''],
  ['Why', ({ marks }) => marks[0]?.code?.failure?.sentence ?? ''],
  ['Reproduce', ({ marks }) => marks[0]?.code?.reproduce ?? ''],
];

function describeSaved(saved: string | null): string {
  return saved === null ? 'unknown' : formatSaved(saved);
}

function listTextColumns({ asked, students }: GradedClass): readonly Column[] {
  return asked.flatMap(({ isFreeText }, index): readonly Column[] => {
    const read = ({ marks }: GradedStudent): string => {
      const marked = marks[index];
      return marked && isForPerson(marked) ? keepText(marked.said) : '';
    };
    return isFreeText || students.some(read) ? [[`${index + 1}. Text`, read]] : [];
  });
}

const SIGN = String.raw`[\d\s.,:/%()$€£¥+etz-]|[ap]m`;
const MONTH = String.raw`(?:jan|feb|mar|apr|may|jun|jul|aug|sep|oct|nov|dec)[a-z]{0,6}\b`;

/** Numbers, dates, times, fractions, amounts and truth values, as a spreadsheet may detect them. */
const CONVERTED = new RegExp(String.raw`^\s*(?:true|false|(?=.*\d)(?:${SIGN}|${MONTH})+)\s*$`, 'i');

/**
 * A spreadsheet shows `007` as 7, and may show `1/2` as a date. Such text gets an apostrophe, as a
 * formula does. A whole number of up to 15 digits stays as it is.
 */
function keepText(text: string): string {
  const isKept = /^(?:0|[1-9]\d{0,14}|[a-z]\d+)$/i.test(text);
  return !isKept && text.length < 40 && CONVERTED.test(text) ? `'${text}` : text;
}

function listFailures({ marks }: GradedStudent): readonly string[] {
  return marks.flatMap((marked, index) => {
    const failure = marked?.code?.failure;
    return failure ? `Question ${index + 1} ${describeFailure(failure)}: ${failure.sentence}` : [];
  });
}

function toPoints(marked: Mark | null): string | number {
  if (marked === null) return '';
  return marked.mark === 'unread' ? 'not marked' : getCredit(marked);
}
