/** Repeats logged calls (`call-log.ts`) in copies that keep what the calls change in packages. */
import { withLine, type Problem } from '../../../base/result.ts';
import { MAX_WRITERS, type Code, type KeepingCopy } from '../../program/program.ts';

export interface Call {
  /** Tells the calls of a search apart. */
  readonly key: string;
  readonly reply: string;
  repeat(copy: Code): unknown;
  findLine(): number;
}

/** @param endsBatch false if the next batch has these calls again */
export type Repeater = (calls: readonly Call[], endsBatch: boolean) => Problem | null;

const UNDONE = 'Unlike plain TypeScript, Lightcone undoes that change after each step.';
const ADVICE = `${UNDONE} Keep that data in a role’s state.`;

const ERRORS = {
  run: `This code reads data that an earlier step has left in a package. ${ADVICE}`,
  search: `This code gives another result if another step has changed a package. ${ADVICE}`,
  held:
    'A package keeps an object of the node’s state, and the node changes that object in place. ' +
    'In plain TypeScript, a cache by identity would then give a stale result. Give the package ' +
    'a copy, or replace the object instead of changing it.',
  many:
    'The steps change a package’s memory in too many ways to show that no result depends on it. ' +
    `${UNDONE} Use a function without a cache.`,
  large: 'A package is too large for the sandbox to show that no step leaves data in it.',
};

/** A package that keeps changing needs all pairs of calls, so there is a limit on the calls. */
const MAX_PAIRED = 200;

export function repeatRun(createCopy: () => KeepingCopy): Repeater {
  let copy: KeepingCopy | undefined;
  return (calls) => {
    copy ??= createCopy();
    const problem = repeat(copy, calls, 'run');
    const holder = copy.takeChanges()?.holder ?? null;
    return problem ?? (holder === null ? null : blame(calls[holder], 'held'));
  };
}

/**
 * The calls of a search belong to many runs. A cache is full after one pass, and each call then
 * runs after all the calls that have filled it, and after each of them alone. If a second pass
 * still changes a package, a third call can erase what one has left for another, so each call must
 * directly follow each other.
 */
export function repeatSearch(createCopy: () => KeepingCopy): Repeater {
  /** The calls that have changed a package in the batches that have ended. */
  let earlier: readonly Call[] | null = null;
  return (batch, endsBatch) => {
    const calls = [...(earlier ?? []), ...batch];
    const copy = createCopy();
    const first = repeat(copy, calls, 'search');
    const changes = copy.takeChanges();
    if (changes === null) return blame(undefined, 'large');
    if (first) return first;
    if (changes.holder !== null) return blame(calls[changes.holder], 'held');
    const writers = changes.writers.flatMap((one) => calls[one] ?? []);
    // The calls of earlier batches are gone, and cannot run after a new writer.
    if (earlier && writers.some((one) => !earlier?.includes(one))) return blame(undefined, 'many');
    if (endsBatch) earlier = writers;
    if (writers.length === 0) return null;
    const second = repeat(copy, calls.toReversed(), 'search');
    if (second) return second;
    if (copy.takeChanges()?.writers.length === 0)
      return repeatAfterEach(createCopy, writers, calls);
    if (earlier || calls.length > MAX_PAIRED) return blame(undefined, 'many');
    return repeat(copy, pair(calls), 'search');
  };
}

function repeatAfterEach(
  createCopy: () => KeepingCopy,
  writers: readonly Call[],
  calls: readonly Call[],
): Problem | null {
  if (writers.length > MAX_WRITERS) return blame(undefined, 'many');
  // The second pass has run after a single writer.
  for (const writer of writers.length > 1 ? writers : []) {
    const copy = createCopy();
    writer.repeat(copy);
    copy.stopKeeping();
    const problem = repeat(copy, calls, 'search');
    if (problem) return problem;
  }
  return null;
}

function repeat(copy: Code, calls: Iterable<Call>, kind: 'run' | 'search'): Problem | null {
  for (const call of calls)
    if (JSON.stringify(call.repeat(copy)) !== call.reply) return blame(call, kind);
  return null;
}

function blame(call: Call | undefined, error: keyof typeof ERRORS): Problem {
  return withLine(call?.findLine() ?? 0, ERRORS[error], 'api-misuse');
}

/** Puts every call directly after every other: it steps round a circle of prime length. */
function* pair(calls: readonly Call[]): Generator<Call> {
  let length = Math.max(3, calls.length);
  while (!isPrime(length)) length++;
  for (let size = 1; size < length; size++) {
    for (let index = 0; index <= length; index++) {
      const call = calls[(index * size) % length];
      if (call) yield call;
    }
  }
}

function isPrime(number: number): boolean {
  for (let factor = 2; factor * factor <= number; factor++) if (number % factor === 0) return false;
  return true;
}
