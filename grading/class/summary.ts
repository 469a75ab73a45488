/** The scores and the wording of a graded class, for the terminal, the page and the CSV. */
import { count, formatList } from '../../sim-core/base/text/format.ts';
import { describeChecked, type Failure } from '../../sim-core/teaching/code-grade.ts';
import type { Pack } from '../../sim-core/teaching/pack.ts';
import { formatCredit } from '../../sim-core/teaching/sketch-step.ts';
import type { Level } from '../downloads/owners/levels.ts';
import { isSimilarName } from '../downloads/readers/owner.ts';
import type { GradedClass, GradedQuestion, GradedStudent } from './graded-class.ts';
import type { Mark, Misconception } from './graded-class.ts';
import { hasSketches } from './sketch-summary.ts';

export const SYMBOLS = {
  right: '✓',
  'partly right': '◐',
  wrong: '✕',
  'not marked': '?',
  'not answered': '·',
} as const;

export type MarkLabel = keyof typeof SYMBOLS;

/** Lists the labels that the class's table can have. */
export function listLabels(graded: GradedClass): readonly MarkLabel[] {
  const labels = Object.keys(SYMBOLS) as MarkLabel[]; // These are the keys of a constant.
  return labels.filter((label) => label !== 'partly right' || hasPartialCredit(graded));
}

export function hasPartialCredit(graded: GradedClass): boolean {
  const hasFraction = ({ marks }: GradedStudent) => marks.some((one) => getCredit(one) % 1 > 0);
  return hasSketches(graded) || graded.students.some(hasFraction);
}

export function labelMark(marked: Mark | null): MarkLabel {
  if (marked === null) return 'not answered';
  if (marked.mark === 'wrong' && getCredit(marked) > 0) return 'partly right';
  return marked.mark === 'unread' ? 'not marked' : marked.mark;
}

/** Every question counts for every student, so the whole class has one total. */
export function computeScore({ marks }: GradedStudent): { right: number; of: number } {
  const right = marks.filter((marked) => marked?.mark === 'right').length;
  return { right, of: marks.length };
}

export function countUnmarked({ marks }: GradedStudent): number {
  return marks.filter((marked) => marked?.mark === 'unread').length;
}

export function getCredit(marked: Mark | null): number {
  return marked?.credit ?? Number(marked?.mark === 'right');
}

/** Adds partial credit to the right answers. */
export function computePoints({ marks }: GradedStudent): number {
  return marks.reduce((sum, marked) => sum + Math.round(100 * getCredit(marked)), 0) / 100;
}

export function describeScore(student: GradedStudent): string {
  if (!student.isGraded) return 'not graded';
  return `${computePoints(student)} of ${computeScore(student).of}`;
}

export function describeSize({ students, asked }: GradedClass): string {
  return `${count(students.length, 'student')}, ${count(asked.length, 'question')}`;
}

/** Returns null if every student is graded. */
export function describePartial({ students }: GradedClass): string | null {
  const left = students.filter(({ isGraded }) => !isGraded).length;
  if (left === 0) return null;
  const who = `${left} of ${count(students.length, 'student')} ${left === 1 ? 'is' : 'are'}`;
  return `Grading was interrupted, so these results are partial: ${who} not graded.`;
}

/** The time is in UTC, so that the page and the terminal agree anywhere. */
export function formatSaved(saved: string): string {
  return `${saved.slice(0, 10)} ${saved.slice(11, 16)} UTC`;
}

export function describeLevel({ examples }: Level): string {
  return `${examples.join(', ')} …`;
}

/** Returns the name that the student typed, if it has nothing in common with the listed name. */
export function findOtherName({ called, typedName }: GradedStudent): string | null {
  const isSame = typedName === null || isSimilarName(called, typedName);
  return isSame || called.startsWith(typedName) ? null : typedName;
}

export function describeQuestion({ title, variant }: GradedQuestion): string {
  return variant === null ? title : `${title} (${variant})`;
}

/** Says how the class did on one question. */
export function describeColumn({ asked, students }: GradedClass, column: number): string {
  const answered = students.flatMap(({ marks }) => marks[column] ?? []);
  const judged = answered.filter(({ mark }) => mark !== 'unread');
  const right = judged.filter(({ mark }) => mark === 'right').length;
  if (judged.length > 0) {
    const mean = judged.reduce((sum, marked) => sum + getCredit(marked), 0) / judged.length;
    const partial = asked[column]?.sketches ? `, mean ${formatCredit(mean)}` : '';
    return `${right} of ${judged.length} right${partial}`;
  }
  return answered.length === 0 ? 'not answered' : count(answered.length, 'answer');
}

/** Says why each of a student's answers is not marked. */
export function listReasons({ marks }: GradedStudent): readonly string[] {
  return marks.flatMap((marked, column) => {
    const subject = marks.length === 1 ? 'Not marked' : `Question ${column + 1} is not marked`;
    return marked?.reason === undefined ? [] : `${subject}: ${marked.reason}`;
  });
}

/** Completes a sentence whose subject is a student or a question. */
export function describeFailure({ claim, seed }: Failure): string {
  return `fails${claim ? ` ${claim}` : ''}${seed ? ` with seed ${seed}` : ''}`;
}

/** Says what every pass of an assignment has checked. Returns null if no code passes. */
export function describePasses({ students }: GradedClass, column: number): string | null {
  const all = students.flatMap(({ marks }) => marks[column]?.code?.checked ?? []);
  const [first] = all;
  if (!first) return null;
  const findLeast = (field: 'seeds' | 'states' | 'guidedSteps' | 'longRun') =>
    Math.min(...all.map((one) => one[field]));
  const least = describeChecked({
    ...first,
    seeds: findLeast('seeds'),
    states: findLeast('states'),
    guidedSteps: findLeast('guidedSteps'),
    longRun: findLeast('longRun'),
    isComplete: all.every(({ isComplete }) => isComplete),
  });
  const claims = formatList(first.claims.map((claim) => `“${claim}”`));
  const isSame = all.every((one) => describeChecked(one) === least);
  return `A pass checks ${claims}. ${least}${isSame ? '' : ' Some passes checked more.'}`;
}

export function describeMisconception(misconception: Misconception): {
  readonly who: string;
  readonly words: string;
} {
  const { students, sure } = misconception;
  return {
    who: `${count(students, 'student')}${sure > 0 ? `, ${sure} sure` : ''}`,
    words: stripMarkup(describeMistake(misconception)),
  };
}

function describeMistake({ question, column, marked }: Misconception): string {
  const { said, right, ask, slips } = marked;
  if (!slips) return `“${said}”${right === '' ? '' : `, instead of “${right}”`}: ${ask}`;
  const describe = (verb: string, texts: readonly string[]) =>
    texts.length === 0 ? '' : ` ${verb} ${formatList(texts.map((text) => `“${text}”`))}.`;
  const mistakes = describe('Missed', slips.missed) + describe('Wrongly ticked', slips.extra);
  return `Question ${column + 1} (${question.title}).${mistakes}`;
}

/** Removes the markup for identifiers and values. */
export function stripMarkup(text: string): string {
  return text.replaceAll(/[`*]/g, '');
}

/** Lists the multiple-choice questions that this copy of a pack cannot mark. */
export function listUnsolved({ steps, solutions }: Pack): readonly string[] {
  return steps.flatMap((step) => {
    const isChoice = 'question' in step && step.choices !== undefined;
    return isChoice && solutions?.[step.question]?.choice === undefined ? step.ask : [];
  });
}

export function describeUnsolved(unsolved: readonly string[]): string {
  const questions = formatList(unsolved.map((ask) => `“${ask}”`));
  const advice = 'Use the copy that you saved with solutions, or mark one in the editor.';
  return `This copy of the course has no correct choice for ${questions}. ${advice}`;
}
