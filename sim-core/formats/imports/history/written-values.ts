/**
 * The value of a write whose completion differs from its invocation. Knossos takes it from the
 * completion. Some harnesses put a reply there instead, such as "OK" or a version number.
 */
import type { Assumption } from '../../../checkers/claims/assumptions.ts';
import { toIdentity, isList } from '../../../checkers/models/model.ts';
import type { Gap } from '../checkable.ts';
import type { History, Operation } from './history.ts';
import { hasResult, isPair } from './operations.ts';

export interface WrittenValues {
  /** The history in which each write's `input` is the value that it wrote. */
  readonly history: History;
  /** Present if the other reading is plausible too. */
  readonly conflict?: {
    readonly taken: Assumption;
    readonly other: Assumption;
    readonly example: Operation;
  };
}

/** An `add` may also return the new total, so these operations keep their invocations' values. */
const UPDATES = ['add', 'broadcast', 'transfer'];
const WRITES = new Set(['write', 'put', 'append', 'cas', 'enqueue', ...UPDATES]);

export function chooseWrittenValues(
  history: History,
  assume: readonly Assumption[] = [],
): WrittenValues {
  const changed = history.operations.filter((one) => {
    if (one.input === one.value || !WRITES.has(one.name) || !hasResult(one)) return false;
    return one.name !== 'cas' || isPair(one.value);
  });
  if (changed.length === 0) return { history };
  const gaps = [...history.gaps, ...findUnknownValue(history, changed)];
  const complete = (some: readonly Operation[]): History => {
    const chosen = new Set(some);
    const toCompleted = (one: Operation) => (chosen.has(one) ? { ...one, input: one.value } : one);
    return { ...history, operations: history.operations.map(toCompleted), gaps };
  };
  const invoked = complete(changed.filter(({ input }) => input === null));
  const conflicts = changed.filter((one) => one.input !== null && !isAcknowledgement(one));
  const [example] = conflicts;
  if (!example) return { history: invoked };
  const completed = complete(
    changed.filter((one) => one.input === null || !isAcknowledgement(one)),
  );
  const isInvoked =
    assume.includes('invoked-values') ||
    (!assume.includes('completed-values') && areReplies(conflicts, history));
  return isInvoked
    ? {
        history: invoked,
        conflict: { taken: 'invoked-values', other: 'completed-values', example },
      }
    : {
        history: completed,
        conflict: { taken: 'completed-values', other: 'invoked-values', example },
      };
}

/** If values are only in completions, then a write without one may have written anything. */
function findUnknownValue({ operations, lineOf }: History, changed: readonly Operation[]): Gap[] {
  const names = new Set(changed.filter(({ input }) => input === null).map(({ name }) => name));
  const blind = operations.find(
    (one) => one.outcome === 'info' && one.input === null && names.has(one.name),
  );
  if (!blind) return [];
  const line = lineOf(blind.begun);
  const sentence = `The ${blind.name} on line ${line} has no value, so it counts as nil.`;
  const readsNil = operations.some((one) => hasResult(one) && one.value === null);
  return [{ sentence, undermines: readsNil ? 'both' : 'violated', line }];
}

function isAcknowledgement({ input, value }: Operation): boolean {
  return typeof input !== 'boolean' && /^(?:ok|true|done|success|\w+[_-]ok)$/i.test(String(value));
}

/** True if the completions have another type, or if reads return the invocations' values. */
function areReplies(conflicts: readonly Operation[], { operations }: History): boolean {
  const isOther = ({ name, input, value }: Operation): boolean =>
    UPDATES.includes(name) || (name !== 'cas' && (typeof input !== typeof value || isList(value)));
  if (conflicts.some(isOther)) return true;
  const writes = operations.filter(({ name, outcome }) => outcome === 'ok' && WRITES.has(name));
  if (conflicts.length < MIN_HABIT || 2 * conflicts.length < writes.length) return false;
  const read = operations.filter(({ input }) => input === null).map((one) => toIdentity(one.value));
  const countReads = (field: 'input' | 'value'): number => {
    const values = new Set(conflicts.map((one) => toIdentity(one[field])));
    return read.filter((value) => values.has(value)).length;
  };
  return countReads('input') >= countReads('value');
}

/** Fewer differences than this are not a habit of the harness. */
const MIN_HABIT = 2;
