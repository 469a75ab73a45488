/** The class table: a symbol for each answer, followed by the answers worth discussing. */
import { count } from '../sim-core/base/numbers-in-words.ts';
import { printable } from '../sim-core/base/quoted.ts';
import type { Marked } from '../sim-core/teaching/mark.ts';
import { ENGINE_FORMAT } from '../sim-core/trace/fingerprint.ts';
import type { Asked, GradedStudent, Misconception } from './class.ts';
import { isSimilarName } from './grade/owner.ts';
import { indented, table, type Ink, type Terminal } from './terminal.ts';

export interface Class {
  readonly title: string | null;
  readonly asked: readonly Asked[];
  readonly students: readonly GradedStudent[];
  readonly commonest: readonly Misconception[];
}

export function classTable(graded: Class, terminal: Terminal): string {
  const { title, students, asked } = graded;
  const head = `${count(students.length, 'student')}, ${count(asked.length, 'question')}`;
  return [
    title === null ? head : `${printable(title)}: ${head}`,
    ...marksOf(graded, terminal),
    SIGNS.map(([mark, sign]) => `${terminal.ink[INKS[mark]](sign)} ${mark}`).join('   '),
    ...listOtherEngines(graded, terminal),
    questionsOf(graded, terminal),
    ...commonestOf(graded, terminal),
    ...textsOf(graded, terminal),
  ].join('\n\n');
}

/** Counts right answers and possible points, excluding answers that a person has to mark. */
export function sumOf({ marks }: GradedStudent) {
  const right = marks.filter((marked) => marked?.mark === 'right').length;
  return { right, of: marks.filter((marked) => marked?.mark !== 'unread').length };
}

const SIGNS = [
  ['right', '✓'],
  ['wrong', '✕'],
  ['not marked', '?'],
  ['not answered', '·'],
] as const;

type Sign = (typeof SIGNS)[number][0];

const INKS: Readonly<Record<Sign, keyof Ink>> = {
  right: 'good',
  wrong: 'bad',
  'not marked': 'unsure',
  'not answered': 'soft',
};

function signOf(marked: Marked | null): Sign {
  if (marked === null) return 'not answered';
  return marked.mark === 'unread' ? 'not marked' : marked.mark;
}

const LONGEST_NAME = 28;

/** Formats the marks in blocks of as many columns as fit. Each block repeats the names. */
function marksOf({ asked, students }: Class, { ink, width }: Terminal): readonly string[] {
  const names = labelStudents(students);
  const sums = students.map((student) => {
    const { right, of } = sumOf(student);
    return `${right} of ${of}`;
  });
  const cell = String(asked.length).length + 1;
  const left = Math.max(...names.map(lengthOf)) + Math.max(...sums.map(lengthOf)) + 6;
  const fit = Math.max(5, Math.floor((width - left) / cell));
  const starts = Array.from({ length: Math.ceil(asked.length / fit) }, (_, block) => block * fit);
  return starts.map((start) => {
    const shown = asked.slice(start, start + fit);
    const numbers = shown.map((_, place) => String(start + place + 1).padStart(cell));
    const rows = students.map(({ marks }, place) => {
      const signs = marks.slice(start, start + fit).map((marked) => {
        const sign = signOf(marked);
        const written = SIGNS.find(([one]) => one === sign)?.[1] ?? '';
        return ink[INKS[sign]](written.padStart(cell));
      });
      return [names[place] ?? '', sums[place] ?? '', signs.join('')];
    });
    // `table` wraps its last column at spaces, so the marks use non-breaking spaces.
    const heads = ['', 'right', ink.soft(numbers.join(''))];
    return table([heads, ...rows].map(asCells), Infinity).replaceAll(HARD, ' ');
  });
}

const HARD = '\u00a0';

function asCells(row: readonly string[]): readonly string[] {
  return row.map((cell, place) => (place === 2 ? cell.replaceAll(' ', HARD) : cell));
}

function questionsOf({ asked, students }: Class, { ink, width }: Terminal): string {
  const rows = asked.map(({ id, variant, title }, place) => {
    const marks = students.map((student) => student.marks[place] ?? null);
    const answered = marks.filter((marked) => marked !== null);
    const judged = answered.filter(({ mark }) => mark !== 'unread');
    const right = judged.filter(({ mark }) => mark === 'right').length;
    const named = variant === null ? title : `${title} (${variant})`;
    const none = answered.length === 0 ? 'not answered' : count(answered.length, 'answer');
    const share = judged.length === 0 ? none : `${right} of ${judged.length} right`;
    return [String(place + 1).padStart(3), share, ink.soft(printable(id)), printable(named)];
  });
  return table(rows, width);
}

function commonestOf({ commonest }: Class, { width }: Terminal): readonly string[] {
  if (commonest.length === 0) return [];
  const rows = commonest.map(({ marked, students, sure }) => {
    const who = `${count(students, 'student')}${sure > 0 ? `, ${sure} sure` : ''}`;
    const instead = marked.right === '' ? '' : `, instead of “${marked.right}”`;
    const words = `“${marked.said}”${instead}: ${marked.ask}`;
    return [who, printable(plain(words)), marked.link ?? ''];
  });
  const told = rows.map(([who = '', words = '', link = '']) => {
    const row = table([[who, words]], width - 2);
    return link === '' ? row : `${row}\n${indented(link, who.length + 2)}`;
  });
  return [`Most common wrong answers:\n${indented(told.join('\n'), 2)}`];
}

/** Formats the free-text answers to each question. */
function textsOf({ asked, students }: Class, { width }: Terminal): readonly string[] {
  const names = labelStudents(students);
  return asked.flatMap((_, place) => {
    const texts = students.flatMap((student, index) => {
      const marked = student.marks[place];
      const isText = marked?.mark === 'unread' && marked.said !== '';
      return isText ? [{ marked, name: names[index] ?? '' }] : [];
    });
    const first = texts[0]?.marked;
    if (!first) return [];
    const model = first.right === '' ? [] : [['', `Model answer: ${first.right}`]];
    const rows = [...model, ...texts.map(({ marked, name }) => [name, marked.said])];
    const told = table(
      rows.map((row) => row.map((cell) => printable(cell.replaceAll(/\s+/g, ' ')))),
      width - 2,
    );
    return [
      `Free-text answers to question ${place + 1}: ${printable(first.ask)}\n${indented(told, 2)}`,
    ];
  });
}

/** Removes the markup for identifiers and values. */
function plain(text: string): string {
  return text.replaceAll(/[`*]/g, '');
}

function listOtherEngines({ students }: Class, { width }: Terminal): readonly string[] {
  const rows = students
    .filter(({ otherEngines }) => otherEngines.length > 0)
    .map(({ called, otherEngines }) => [called, `engine ${otherEngines.join(', ')}`]);
  if (rows.length === 0) return [];
  const title = `Answered with another engine, and marked with engine ${ENGINE_FORMAT}:`;
  return [`${title}\n${indented(table(rows, width - 2), 2)}`];
}

/**
 * Shortens long names, unless two would become the same text. A typed name follows in brackets if
 * it has nothing in common with the listed one.
 */
function labelStudents(students: readonly GradedStudent[]): readonly string[] {
  const short = students.map(({ called }) => shortened(called));
  return students.map(({ called, typedName }, index) => {
    const label = short[index]!;
    const name = short.indexOf(label) === short.lastIndexOf(label) ? label : called;
    const isOther = typedName !== null && !isSimilarName(called, typedName);
    return isOther && !called.startsWith(typedName) ? `${name} [${shortened(typedName)}]` : name;
  });
}

function shortened(name: string): string {
  const letters = [...name];
  if (letters.length <= LONGEST_NAME) return name;
  return `${letters.slice(0, LONGEST_NAME - 1).join('')}…`;
}

function lengthOf(text: string): number {
  return [...text].length;
}
