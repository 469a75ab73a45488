/**
 * Lightcone as a library: the lessons there are, runs of them, their claims over many seeds, and
 * histories from anywhere, judged. What is not exported here is private, and may change.
 *
 * Everything that comes back is plain data, and times are whole microseconds. Wrong input is an
 * `InputError` with the sentence that the terminal would say. It works in Node and in a browser;
 * what makes runs is loaded with the first one.
 *
 *     import { run } from 'lightcone';
 *     const { verdicts, link } = await run({ scenario: 'store/counter', seed: 7 });
 */
import type { CheckRow } from '../sim-core/run/check-row.ts';
import type { Followed, FollowOptions } from './follow.ts';
import { judgeHistory, type History, type JudgeOptions, type Judgement } from './judging.ts';
import { listLessons, type Lesson } from './lessons.ts';
import type { CheckOptions, Run, RunSpec, Trace } from './runs.ts';

export { InputError } from './input-error.ts';
export type { CheckOptions, CheckRow, Lesson, Run, RunSpec, Trace };
export type { Followed, FollowOptions };
export type { History, JudgeOptions, Judgement };
export type { HistoryEvent } from './judging.ts';
export type { Intervention, TraceEvent, Verdict } from './runs.ts';

/** The lessons there are, in the order of a course. */
export async function catalogue(): Promise<readonly Lesson[]> {
  return listLessons();
}

/**
 * Makes one run of a lesson. The same spec gives the same run, to the last bit, on every machine.
 *
 * @param what a spec, or a link: a whole address of the page, or what follows its #
 * @throws {InputError} where there is no such lesson, variant, parameter, node or link
 */
export async function run(what: RunSpec | string): Promise<Run> {
  const { makeRun } = await import('./runs.ts');
  return makeRun(what);
}

/**
 * Makes the run that `run` makes, and keeps all that happened in it: a few thousand events in most
 * lessons, and never more than a million.
 *
 * @param what as for `run`
 * @throws {InputError} as `run` does
 */
export async function trace(what: RunSpec | string): Promise<Trace> {
  const { traceRun } = await import('./runs.ts');
  return traceRun(what);
}

/**
 * Follows the steps of a run, and says whether they violate a claim: what the test calls that
 * `lightcone shrink --test` prints. They are followed loosely, so that they are of use after the
 * protocol has changed, and in another variant: one that finds nothing of its name takes the
 * soonest of its kind, and one that finds none of these is passed over, and told of. A test
 * should assert `isConclusive` as well as `isViolated`, since missed steps can hide a violation.
 *
 * @param claim its name: `two-leaders-in-a-term`
 * @param what as for `run`
 * @throws {InputError} as `run` does, and where the run has no such claim
 */
export async function follow(
  claim: string,
  what: RunSpec | string,
  options: FollowOptions = {},
): Promise<Followed> {
  const { followSteps } = await import('./follow.ts');
  return followSteps(claim, what, options);
}

/**
 * Makes many runs of a lesson, and holds its claims against them: a row for each claim of each
 * variant, with `ok` where it is violated as often as the lesson says. These are the rows of
 * `lightcone check --json`. A run takes milliseconds, and this thread does nothing else until the
 * last is over; the command uses every core.
 *
 * @param lesson its id: `store/counter`
 * @throws {InputError} where there is no such lesson or variant, or `seeds` is out of its range
 */
export async function check(
  lesson: string,
  options: CheckOptions = {},
): Promise<readonly CheckRow[]> {
  const { checkLesson } = await import('./runs.ts');
  return checkLesson(lesson, options);
}

/**
 * Says whether a history is linearizable: whether its calls, each taking effect at one moment
 * between its beginning and its end, can be put in an order that explains every answer (Herlihy and
 * Wing, 1990). The search is Wing and Gong's (1993) with Lowe's memory (2017).
 *
 * @param history as `docs/history-format.md` describes it: an object, or the text of a file
 * @throws {InputError} where it is not in that format, with the number of the first wrong event
 */
export function judge(history: History | string, options: JudgeOptions = {}): Judgement {
  return judgeHistory(history, options);
}
