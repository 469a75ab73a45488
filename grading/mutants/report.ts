/** The result of testing a grader, as plain data, and its wording. */
import { count } from '../../sim-core/base/text/format.ts';
import type { CodeGrade } from '../../sim-core/teaching/code-grade.ts';

/** The code that takes the place of a removed statement. */
export const REMOVED = ';';

export interface Mutation {
  /** From 1. */
  readonly line: number;
  readonly from: string;
  readonly to: string;
}

export interface Survivor extends Mutation {
  /** `unread` if the grader gave no mark. */
  readonly mark: 'right' | 'unread';
  /** The lecturer's reason why the mutant is correct, from a `SURVIVOR` comment. */
  readonly reason: string | null;
}

export interface MutantReport {
  readonly solution: CodeGrade;
  readonly starter: CodeGrade;
  /** The number of mutants that were graded. It is 0 unless the solution passes. */
  readonly mutants: number;
  /** The mutants that do not fail. */
  readonly survivors: readonly Survivor[];
  /** The lines of the `SURVIVOR` comments that name no survivor. */
  readonly unusedReasons: readonly number[];
}

/** Lists what the lecturer has to look into. The grader has passed its test if this is empty. */
export function listProblems(report: MutantReport): string[] {
  const { solution, starter, mutants, survivors, unusedReasons } = report;
  if (solution.mark !== 'right') return [`The solution does not pass. ${solution.sentence}`];
  const open = survivors.filter(({ reason }) => reason === null).length;
  const advice =
    'If a mutant is wrong, strengthen the workload or the claims. If it is correct, say why.';
  return [
    ...(starter.mark === 'right'
      ? ['The starter passes, so a student need not write anything.']
      : []),
    ...(starter.mark === 'unread' ? [`The starter is not marked. ${starter.sentence}`] : []),
    ...(starter.failure?.line ? [`The starter does not load. ${starter.sentence}`] : []),
    ...(mutants === 0 ? ['The solution has no code that can be mutated.'] : []),
    ...(open > 0
      ? [`${count(open, 'survivor')} ${open === 1 ? 'has' : 'have'} no reason. ${advice}`]
      : []),
    ...unusedReasons.map((line) => `The SURVIVOR comment in line ${line} names no survivor.`),
  ];
}

/** Returns '' if the solution does not pass. */
export function summarizeMutants({ solution, starter, mutants, survivors }: MutantReport): string {
  if (solution.mark !== 'right') return '';
  const start = `The solution passes${starter.mark === 'wrong' ? ', and the starter fails' : ''}.`;
  const rejected = mutants - survivors.length;
  return `${start} The grader rejects ${rejected} of ${count(mutants, 'mutant')}.`;
}

export function describeMutation({ from, to }: Mutation): string {
  return to === REMOVED ? `\`${from}\` is removed` : `\`${from}\` becomes \`${to}\``;
}

/** Returns the comment to put above the survivor's line. */
export function suggestComment({ to }: Mutation): string {
  return `// SURVIVOR \`${to}\`: why this is correct`;
}
