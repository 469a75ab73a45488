/** The test of a grader: its solution must pass, and its starter and the mutants should fail. */
import { err, ok, type Result } from '../../sim-core/base/result.ts';
import { splitSource } from '../../sim-core/spec/protocol-source.ts';
import { listSolutionRegions, toStarter } from '../../sim-core/teaching/students-copy.ts';
import type { AssignmentOrigin, GradeAll, GradeTask } from '../task.ts';
import { listMutants } from './mutate.ts';
import type { MutantReport, Mutation, Survivor } from './report.ts';

const MAX_MUTANTS = 1000;

/**
 * The mutants run in the sandbox, so they get the same checks as a student's code.
 * @param source the lecturer's file, with its solution
 */
export async function testGrader(
  assignment: AssignmentOrigin,
  source: string,
  gradeAll: GradeAll,
): Promise<Result<MutantReport>> {
  const { main, rest } = splitSource(source);
  const regions = listSolutionRegions(main);
  if (!regions.ok) return regions;
  if (regions.value.length === 0) return err(NO_SOLUTION);
  const starterSource = toStarter(source);
  if (!starterSource.ok) return starterSource;
  const mutants = listMutants(main, regions.value);
  if (mutants.length > MAX_MUTANTS) {
    return err(`The solution has ${mutants.length} mutants. The limit is ${MAX_MUTANTS}.`);
  }
  const toTask = (code: string): GradeTask => ({
    assignment,
    source: code,
    options: { skipsShrinking: true },
  });
  const [solution, starter] = await gradeAll([source, starterSource.value].map(toTask));
  if (!solution || !starter) return err('The grader has stopped.');
  if (solution.mark !== 'right')
    return ok({ solution, starter, mutants: 0, survivors: [], unusedReasons: [] });
  const grades = await gradeAll(mutants.map((one) => toTask(one.source + rest)));
  const reasons = listReasons(main, mutants);
  const survivors = mutants.flatMap(({ line, from, to }, index): Survivor[] => {
    const mark = grades[index]?.mark ?? 'unread';
    const reason = reasons.find((one) => one.target === line && one.to === to)?.text ?? null;
    return mark === 'wrong' ? [] : [{ line, from, to, mark, reason }];
  });
  const unusedReasons = reasons
    .filter(({ target, to }) => !survivors.some((one) => one.line === target && one.to === to))
    .map(({ line }) => line);
  return ok({ solution, starter, mutants: mutants.length, survivors, unusedReasons });
}

const NO_SOLUTION =
  'The file has no solution to mutate. Put it between // BEGIN SOLUTION and // END SOLUTION.';

interface Reason {
  readonly line: number;
  readonly to: string;
  /** The next line that has a mutant with this code. */
  readonly target: number | undefined;
  readonly text: string;
}

/** A reason goes on in the comments below it that are indented further. */
const REASON = /^[ \t]*\/\/ *SURVIVOR `(.+?)`: *(\S.*(?:\r?\n[ \t]*\/\/ {2,}.*)*)/gm;

function listReasons(text: string, mutants: readonly Mutation[]): Reason[] {
  return [...text.matchAll(REASON)].map(({ index, 1: to = '', 2: reason = '' }) => {
    const line = text.slice(0, index).split('\n').length;
    const target = mutants.find((one) => one.line > line && one.to === to)?.line;
    return { line, to, target, text: reason.replace(/\s*\n\s*\/\/\s*/g, ' ').trim() };
  });
}
