/** The class table: a symbol for each answer, followed by the answers worth discussing. */
import { listFreeText } from '../../../grading/class/free-text.ts';
import type { GradedClass, GradedCode } from '../../../grading/class/graded-class.ts';
import type { GradedStudent } from '../../../grading/class/graded-class.ts';
import { describeMissedCells, hasSketches } from '../../../grading/class/sketch-summary.ts';
import {
  describeColumn,
  describeFailure,
  describeMisconception,
  describePartial,
  describePasses,
  describeQuestion,
  describeScore,
  describeSize,
  describeUnsolved,
  findOtherName,
  formatSaved,
  labelMark,
  listLabels,
  listReasons,
  SYMBOLS,
  type MarkLabel,
} from '../../../grading/class/summary.ts';
import { printable } from '../../../sim-core/base/text/quoted.ts';
import { ENGINE_FORMAT } from '../../../sim-core/base/engine-format.ts';
import {
  formatBlock,
  indent,
  formatTable,
  type Ink,
  type Terminal,
} from '../../terminal/terminal.ts';

/** Of a run with more than `MAX_STEPS` steps, only the last ones are printed without `--steps`. */
const MAX_STEPS = 40;
const LAST_STEPS = 12;

export function formatClassTable(
  graded: GradedClass,
  terminal: Terminal,
  showsSteps: boolean,
): string {
  const { title, students, unsolved } = graded;
  const { ink, width } = terminal;
  const legend = listLabels(graded).map((label) => `${ink[INKS[label]](SYMBOLS[label])} ${label}`);
  const isFlagged = students.some(({ flags }) => flags.length > 0);
  const partial = describePartial(graded);
  return [
    title === null ? describeSize(graded) : `${printable(title)}: ${describeSize(graded)}`,
    ...(partial === null ? [] : [formatTable([[partial]], width)]),
    ...formatMarks(graded, terminal),
    [...legend, ...(isFlagged ? ['! check this row'] : [])].join('   '),
    ...formatFiles(graded, terminal),
    ...listOtherEngines(graded, terminal),
    formatQuestions(graded, terminal),
    ...(unsolved.length > 0 ? [formatTable([[printable(describeUnsolved(unsolved))]], width)] : []),
    ...formatMisconceptions(graded, terminal),
    ...formatMissedCells(graded, terminal),
    ...formatFreeText(graded, terminal),
    ...students.flatMap((student) => formatFailures(student, graded, terminal, showsSteps)),
  ].join('\n\n');
}

const INKS: Readonly<Record<MarkLabel, keyof Ink>> = {
  right: 'good',
  'partly right': 'unsure',
  wrong: 'bad',
  'not marked': 'unsure',
  'not answered': 'soft',
};

const MAX_NAME_LENGTH = 28;
const MIN_REMARKS_WIDTH = 32;
const TIME_WIDTH = 22;

/**
 * Formats the marks in blocks of as many columns as fit. Each block repeats the names, and the last
 * one has the latest time of saving, the flags and the reasons.
 */
function formatMarks(graded: GradedClass, { ink, width }: Terminal): readonly string[] {
  const { asked, students } = graded;
  const heading = hasSketches(graded) ? 'points' : 'right';
  const names = labelStudents(students);
  const scores = students.map(describeScore);
  const times = students.map(({ saved }) => saved.findLast((time) => time !== null));
  const hasTimes = times.some(Boolean);
  const remarks = students.map((student) =>
    printable([...student.flags.map((flag) => `! ${flag}`), ...listReasons(student)].join(' ')),
  );
  const cell = String(asked.length).length + 1;
  const labelWidth =
    Math.max(...names.map(countCharacters)) + Math.max(...scores.map(countCharacters)) + 6;
  const room =
    width -
    labelWidth -
    (hasTimes ? TIME_WIDTH : 0) -
    (remarks.some(Boolean) ? MIN_REMARKS_WIDTH : 0);
  const columnsPerBlock = Math.max(5, Math.floor(room / cell));
  const starts = Array.from(
    { length: Math.ceil(asked.length / columnsPerBlock) || Number(remarks.some(Boolean)) },
    (_, block) => block * columnsPerBlock,
  );
  return starts.map((start) => {
    const shown = asked.slice(start, start + columnsPerBlock);
    const numbers = shown.map((_, index) => String(start + index + 1).padStart(cell));
    const isLast = start === starts.at(-1);
    const rows = students.map(({ marks, isGraded }, index) => {
      const labels = isGraded ? marks.slice(start, start + columnsPerBlock).map(labelMark) : [];
      const symbols = labels.map((label) => ink[INKS[label]](SYMBOLS[label].padStart(cell)));
      const time = times[index];
      const saved = isLast && hasTimes ? [time ? ink.soft(formatSaved(time)) : ''] : [];
      const remark = isLast ? (remarks[index] ?? '') : '';
      return [names[index] ?? '', scores[index] ?? '', symbols.join(''), ...saved, remark];
    });
    const headings = [
      '',
      heading,
      ink.soft(numbers.join('')),
      ...(isLast && hasTimes ? ['saved'] : []),
    ];
    return formatTable([[...headings, ''], ...rows], width);
  });
}

function formatFiles({ students }: GradedClass, { width }: Terminal): readonly string[] {
  const names = labelStudents(students);
  const rows = students.flatMap(({ files, saved }, row) => {
    if (files.length === 1 || !saved.some(Boolean)) return [];
    return files.map((file, index) => {
      const time = saved[index];
      return [index === 0 ? (names[row] ?? '') : '', time ? formatSaved(time) : '', file];
    });
  });
  return rows.length === 0 ? [] : [`Students with several files:\n${formatBlock(rows, width)}`];
}

function formatQuestions(graded: GradedClass, { ink, width }: Terminal): string {
  const rows = graded.asked.flatMap((question, index) => {
    // A single assignment has the id of every user's protocol, which tells a reader nothing.
    const id = graded.isOneAssignment ? [] : [ink.soft(printable(question.id))];
    const start = [String(index + 1).padStart(3), describeColumn(graded, index), ...id];
    const passes = describePasses(graded, index);
    return [
      [...start, printable(describeQuestion(question))],
      ...(passes === null ? [] : [[...start.map(() => ''), printable(passes)]]),
    ];
  });
  return formatTable(rows, width);
}

function formatMisconceptions({ commonest }: GradedClass, { width }: Terminal): readonly string[] {
  if (commonest.length === 0) return [];
  const formatted = commonest.map((misconception) => {
    const { who, words } = describeMisconception(misconception);
    const { link } = misconception.marked;
    const row = formatTable([[who, printable(words)]], width - 2);
    return link === null ? row : `${row}\n${indent(printable(link), who.length + 2)}`;
  });
  return [`Most common wrong answers:\n${indent(formatted.join('\n'), 2)}`];
}

function formatMissedCells(graded: GradedClass, { width }: Terminal): readonly string[] {
  const rows = describeMissedCells(graded).map(({ who, words }) => [who, printable(words)]);
  return rows.length === 0
    ? []
    : [`Most missed cells, and their answers:\n${formatBlock(rows, width)}`];
}

function formatFailures(
  { called, marks }: GradedStudent,
  { isOneAssignment }: GradedClass,
  { width }: Terminal,
  showsSteps: boolean,
): readonly string[] {
  return marks.flatMap((marked, index) => {
    if (!marked?.code?.failure) return [];
    const { failure } = marked.code;
    const where = isOneAssignment ? '' : ` in question ${index + 1}`;
    const title = printable(`${called} ${describeFailure(failure)}${where}:`);
    const steps = failure.steps?.map((step, number) => [String(number + 1), printable(step)]);
    const omitted =
      !showsSteps && steps && steps.length > MAX_STEPS ? steps.length - LAST_STEPS : 0;
    const details = [
      formatTable([[printable(failure.sentence)]], width - 2),
      ...(omitted > 0 ? [`--steps also prints the first ${omitted} steps.`] : []),
      ...(steps ? [formatTable(steps.slice(omitted), width - 2)] : []),
      ...(failure.shorter === undefined ? [] : [formatTable([[failure.shorter]], width - 2)]),
      ...(steps && failure.shorter === undefined ? [] : suggestCommand(marked.code)),
    ];
    return `${title}\n${indent(details.join('\n'), 2)}`;
  });
}

/** A command that contains the student's code would fill the screen. */
function suggestCommand({ reproduce, failure }: GradedCode): readonly string[] {
  if (reproduce !== null && !reproduce.includes('?code=')) return [printable(reproduce)];
  return failure?.claim && !failure.steps ? ['--steps prints the steps of this run.'] : [];
}

function formatFreeText(graded: GradedClass, { width }: Terminal): readonly string[] {
  const names = labelStudents(graded.students);
  return listFreeText(graded).map(({ heading, model, texts }) => {
    const rows = [
      ...(model === '' ? [] : [['', `Model answer: ${model}`]]),
      ...texts.map(({ row, text }) => [names[row] ?? '', text]),
    ];
    const cells = rows.map((row) => row.map((cell) => printable(cell.replaceAll(/\s+/g, ' '))));
    return `${printable(heading)}\n${formatBlock(cells, width)}`;
  });
}

function listOtherEngines({ students }: GradedClass, { width }: Terminal): readonly string[] {
  const rows = students
    .filter(({ otherEngines }) => otherEngines.length > 0)
    .map(({ called, otherEngines }) => [called, `engine ${otherEngines.join(', ')}`]);
  if (rows.length === 0) return [];
  const title = `Answered with another engine, and marked with engine ${ENGINE_FORMAT}:`;
  return [`${title}\n${formatBlock(rows, width)}`];
}

/** Shortens long names, unless two would become the same text. Another typed name follows. */
function labelStudents(students: readonly GradedStudent[]): readonly string[] {
  const short = students.map(({ called }) => shorten(called));
  return students.map((student, index) => {
    const label = short[index]!;
    const name = short.indexOf(label) === short.lastIndexOf(label) ? label : student.called;
    const typed = findOtherName(student);
    return typed === null ? name : `${name} [${shorten(typed)}]`;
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
