/**
 * Long runs, which fail an answer that has a fixed bound where it needs none: three passes over a
 * buffer, or the last ten ids. An assignment asks for them with the parameter `long run`. Its value
 * grows fourfold up to its maximum, so slow code gets as far as the budget allows, and no further.
 */
import type { Computation } from '../../base/computation.ts';
import { NO_ERRORS } from '../../conventions/no-errors.ts';
import type { Lesson } from '../../lesson/lesson.ts';
import type { GradeOptions } from '../code-grade.ts';
import { SECOND, type Budget } from './budget.ts';
import type { Checks, Subject, Violation } from './checks.ts';

const PARAMETER = 'long-run';
const LEAST_SIZE = 8;

/** In a larger run, an error may only mean that right code has reached a limit of the runtime. */
const MAX_SIZE_FOR_ERRORS = 32;

export interface LongRuns {
  /** The size of the largest run that passed, or 0. */
  readonly size: number;
  readonly violation: Violation | null;
  /** Why a person has to mark the code. */
  readonly doubt?: string;
}

export function* checkLongRuns(
  subject: Subject,
  checks: Checks,
  { skipsShrinking }: GradeOptions,
): Computation<LongRuns> {
  const { scenario, budget } = subject;
  let passed = 0;
  for (const size of chooseSizes(listSizes(scenario.lesson), budget)) {
    const violation = yield* runLong(checks, size);
    if (budget.isExhausted) continue;
    if (violation?.verdict === null) break;
    if (violation?.verdict.claim === NO_ERRORS && size > MAX_SIZE_FOR_ERRORS) {
      if (budget.isSpent) break;
      const advice = 'Check whether this is a mistake, or only a limit of the sandbox.';
      const doubt = `In a long run of size ${size}, ${violation.verdict.sentence} ${advice}`;
      return { size: passed, violation: null, doubt };
    }
    if (violation && skipsShrinking) return { size: passed, violation };
    if (violation) {
      budget.grant(2 * SECOND);
      return yield* bisect(subject, checks, { size: passed, violation }, size);
    }
    passed = size;
  }
  return { size: passed, violation: null };
}

function listSizes({ parameters }: Lesson): number[] {
  const sizes = [];
  const { most = 0 } = parameters.find(({ name, usual }) => name === PARAMETER && !usual) ?? {};
  for (let size = most; size > 0; size = size > LEAST_SIZE ? Math.ceil(size / 4) : 0)
    sizes.unshift(size);
  return sizes;
}

/** If the code is too slow for a size, it gets one more share for twice the size before it. */
function* chooseSizes(sizes: readonly number[], budget: Budget): Generator<number> {
  if (sizes.length > 0) budget.grant(3 * SECOND);
  let finished = 0;
  for (const size of sizes) {
    if (budget.isSpent) break;
    yield size;
    if (budget.isExhausted) break;
    finished = size;
  }
  if (finished === 0 || finished === sizes.at(-1)) return;
  // The aborted run has already used a part of this share.
  budget.grant(4.5 * SECOND);
  yield 2 * finished;
}

function* runLong(checks: Checks, size: number): Computation<Violation | null> {
  yield { text: () => `Long run of size ${size}` };
  return checks.runWith({ [PARAMETER]: size });
}

/** Looks for the smallest size that fails, because its counterexample is the easiest to read. */
function* bisect(
  { budget }: Subject,
  checks: Checks,
  found: LongRuns,
  failedSize: number,
): Computation<LongRuns> {
  let { size: passed, violation } = found;
  let failed = failedSize;
  while (failed - passed > 1 && !budget.isSpent) {
    const size = Math.floor((passed + failed) / 2);
    const smaller = yield* runLong(checks, size);
    if (budget.isExhausted) break;
    if (smaller?.verdict?.claim === violation?.verdict?.claim) {
      violation = smaller;
      failed = size;
    } else passed = size;
  }
  return { size: passed, violation };
}
