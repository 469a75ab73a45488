/** The class table: a symbol for each answer, followed by the answers worth discussing. */
import { count } from '../../../sim-core/base/format.ts';
import { printable } from '../../../sim-core/base/quoted.ts';
import type { MarkedAnswer } from '../../../sim-core/teaching/mark.ts';
import { ENGINE_FORMAT } from '../../../sim-core/trace/fingerprint.ts';
import type { GradedQuestion, GradedStudent, Misconception } from './class.ts';
import { isSimilarName } from '../../../grading/downloads/owner.ts';
import { formatBlock, indent, formatTable, type Ink, type Terminal } from '../../terminal.ts';

export interface GradedClass {
  readonly title: string | null;
  readonly asked: readonly GradedQuestion[];
  readonly students: readonly GradedStudent[];
  readonly commonest: readonly Misconception[];
}

export function formatClassTable(graded: GradedClass, terminal: Terminal): string {
  const { title, students, asked } = graded;
  const head = `${count(students.length, 'student')}, ${count(asked.length, 'question')}`;
  return [
    title === null ? head : `${printable(title)}: ${head}`,
    ...formatMarks(graded, terminal),
    SYMBOLS.map(([mark, sign]) => `${terminal.ink[INKS[mark]](sign)} ${mark}`).join('   '),
    ...listOtherEngines(graded, terminal),
    formatQuestions(graded, terminal),
    ...formatMisconceptions(graded, terminal),
    ...formatFreeText(graded, terminal),
    ...graded.students.flatMap((student) => formatFailure(student, terminal)),
  ].join('\n\n');
}

/** Counts right answers and possible points, excluding answers that a person has to mark. */
export function computeScore({ marks }: GradedStudent) {
  const right = marks.filter((marked) => marked?.mark === 'right').length;
  return { right, of: marks.filter((marked) => marked?.mark !== 'unread').length };
}

const SYMBOLS = [
  ['right', '✓'],
  ['wrong', '✕'],
  ['not marked', '?'],
  ['not answered', '·'],
] as const;

type MarkLabel = (typeof SYMBOLS)[number][0];

const INKS: Readonly<Record<MarkLabel, keyof Ink>> = {
  right: 'good',
  wrong: 'bad',
  'not marked': 'unsure',
  'not answered': 'soft',
};

function labelMark(marked: MarkedAnswer | null): MarkLabel {
  if (marked === null) return 'not answered';
  return marked.mark === 'unread' ? 'not marked' : marked.mark;
}

const MAX_NAME_LENGTH = 28;

/** Formats the marks in blocks of as many columns as fit. Each block repeats the names. */
function formatMarks(
  { asked, students }: GradedClass,
  { ink, width }: Terminal,
): readonly string[] {
  const names = labelStudents(students);
  const scores = students.map((student) => {
    const { right, of } = computeScore(student);
    return `${right} of ${of}`;
  });
  const cell = String(asked.length).length + 1;
  const labelWidth =
    Math.max(...names.map(countCharacters)) + Math.max(...scores.map(countCharacters)) + 6;
  const columnsPerBlock = Math.max(5, Math.floor((width - labelWidth) / cell));
  const starts = Array.from(
    { length: Math.ceil(asked.length / columnsPerBlock) },
    (_, block) => block * columnsPerBlock,
  );
  return starts.map((start) => {
    const shown = asked.slice(start, start + columnsPerBlock);
    const numbers = shown.map((_, index) => String(start + index + 1).padStart(cell));
    const rows = students.map(({ marks }, index) => {
      const symbols = marks.slice(start, start + columnsPerBlock).map((marked) => {
        const sign = labelMark(marked);
        const written = SYMBOLS.find(([one]) => one === sign)?.[1] ?? '';
        return ink[INKS[sign]](written.padStart(cell));
      });
      return [names[index] ?? '', scores[index] ?? '', symbols.join('')];
    });
    // `formatTable` wraps its last column at spaces, so the marks use non-breaking spaces.
    const heads = ['', 'right', ink.soft(numbers.join(''))];
    return formatTable([heads, ...rows].map(protectSpaces), Infinity).replaceAll(
      NO_BREAK_SPACE,
      ' ',
    );
  });
}

const NO_BREAK_SPACE = '\u00a0';

function protectSpaces(row: readonly string[]): readonly string[] {
  return row.map((cell, index) => (index === 2 ? cell.replaceAll(' ', NO_BREAK_SPACE) : cell));
}

function formatQuestions({ asked, students }: GradedClass, { ink, width }: Terminal): string {
  const rows = asked.map(({ id, variant, title }, index) => {
    const marks = students.map((student) => student.marks[index] ?? null);
    const answered = marks.filter((marked) => marked !== null);
    const judged = answered.filter(({ mark }) => mark !== 'unread');
    const right = judged.filter(({ mark }) => mark === 'right').length;
    const named = variant === null ? title : `${title} (${variant})`;
    const none = answered.length === 0 ? 'not answered' : count(answered.length, 'answer');
    const score = judged.length === 0 ? none : `${right} of ${judged.length} right`;
    return [String(index + 1).padStart(3), score, ink.soft(printable(id)), printable(named)];
  });
  return formatTable(rows, width);
}

function formatMisconceptions({ commonest }: GradedClass, { width }: Terminal): readonly string[] {
  if (commonest.length === 0) return [];
  const rows = commonest.map(({ marked, students, sure }) => {
    const who = `${count(students, 'student')}${sure > 0 ? `, ${sure} sure` : ''}`;
    const instead = marked.right === '' ? '' : `, instead of “${marked.right}”`;
    const words = `“${marked.said}”${instead}: ${marked.ask}`;
    return [who, printable(stripMarkup(words)), marked.link ?? ''];
  });
  const formatted = rows.map(([who = '', words = '', link = '']) => {
    const row = formatTable([[who, words]], width - 2);
    return link === '' ? row : `${row}\n${indent(link, who.length + 2)}`;
  });
  return [`Most common wrong answers:\n${indent(formatted.join('\n'), 2)}`];
}

function formatFailure({ called, failure }: GradedStudent, { width }: Terminal): readonly string[] {
  if (!failure) return [];
  const { claim, sentence, seed, steps, shorter, reproduce } = failure;
  const title = `${called} fails${claim ? ` ${claim}` : ''}${seed ? ` with seed ${seed}` : ''}:`;
  const rows = (steps ?? []).map((step, index) => [String(index + 1), printable(step)]);
  const why = formatTable([['', printable(sentence)]], width);
  const details = steps ? formatTable(rows, width - 2) : printable(reproduce);
  const more =
    shorter === undefined ? [] : [formatTable([[shorter]], width - 2), printable(reproduce)];
  return [`${printable(title)}\n${why}\n${indent([details, ...more].join('\n'), 2)}`];
}

/** Formats the free-text answers to each question. */
function formatFreeText({ asked, students }: GradedClass, { width }: Terminal): readonly string[] {
  const names = labelStudents(students);
  return asked.flatMap((_, questionIndex) => {
    const texts = students.flatMap((student, index) => {
      const marked = student.marks[questionIndex];
      const isText = marked?.mark === 'unread' && marked.said !== '';
      return isText ? [{ marked, name: names[index] ?? '' }] : [];
    });
    const first = texts[0]?.marked;
    if (!first) return [];
    const model = first.right === '' ? [] : [['', `Model answer: ${first.right}`]];
    const rows = [...model, ...texts.map(({ marked, name }) => [name, marked.said])];
    const formatted = formatTable(
      rows.map((row) => row.map((cell) => printable(cell.replaceAll(/\s+/g, ' ')))),
      width - 2,
    );
    return [
      `Free-text answers to question ${questionIndex + 1}: ` +
        `${printable(first.ask)}\n${indent(formatted, 2)}`,
    ];
  });
}

/** Removes the markup for identifiers and values. */
function stripMarkup(text: string): string {
  return text.replaceAll(/[`*]/g, '');
}

function listOtherEngines({ students }: GradedClass, { width }: Terminal): readonly string[] {
  const rows = students
    .filter(({ otherEngines }) => otherEngines.length > 0)
    .map(({ called, otherEngines }) => [called, `engine ${otherEngines.join(', ')}`]);
  if (rows.length === 0) return [];
  const title = `Answered with another engine, and marked with engine ${ENGINE_FORMAT}:`;
  return [`${title}\n${formatBlock(rows, width)}`];
}

/**
 * Shortens long names, unless two would become the same text. The name that the student typed
 * follows in brackets if it has nothing in common with the listed name.
 */
function labelStudents(students: readonly GradedStudent[]): readonly string[] {
  const short = students.map(({ called }) => shorten(called));
  return students.map(({ called, typedName }, index) => {
    const label = short[index]!;
    const name = short.indexOf(label) === short.lastIndexOf(label) ? label : called;
    const isOther = typedName !== null && !isSimilarName(called, typedName);
    return isOther && !called.startsWith(typedName) ? `${name} [${shorten(typedName)}]` : name;
  });
}

function shorten(name: string): string {
  const letters = [...name];
  if (letters.length <= MAX_NAME_LENGTH) return name;
  return `${letters.slice(0, MAX_NAME_LENGTH - 1).join('')}…`;
}

function countCharacters(text: string): number {
  return [...text].length;
}
