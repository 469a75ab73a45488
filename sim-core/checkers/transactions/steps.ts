/**
 * The steps of a transaction in a Jepsen history, as Elle writes them: `[:r key value]`,
 * `[:w key value]` or `[:append key element]`.
 */
import { canonical, type Json } from '../../base/json.ts';
import { isEqualJson, isList } from '../models/model.ts';
import type { WorkloadOperation } from '../workloads/workload.ts';
import type { Step, Transaction } from './transaction.ts';

const KINDS = new Map<Json, Step['is']>(
  Object.entries({
    r: 'read',
    read: 'read',
    w: 'write',
    write: 'write',
    append: 'append',
  } as const),
);

/** Some programs keep a keyword's colon when they write JSON. */
function getKind(step: Json): Step['is'] | undefined {
  const name = isList(step) ? step[0] : null;
  return typeof name === 'string' ? KINDS.get(name[0] === ':' ? name.slice(1) : name) : undefined;
}

export function isTransaction(value: Json): value is readonly (readonly Json[])[] {
  return (
    isList(value) &&
    value.every((step) => {
      const kind = getKind(step);
      return kind && isList(step) && (step.length === 3 || (step.length === 2 && kind === 'read'));
    })
  );
}

export function toTransactions(operations: readonly WorkloadOperation[]): Transaction[] {
  const numbers = new Set<string>();
  for (const { value } of operations) {
    for (const [, key] of listSteps(value)) if (typeof key === 'number') numbers.add(String(key));
  }
  return operations.map(({ input, value, outcome, begun, ended, isBeginGuessed }, id) => {
    // Only a completion has the values of the reads.
    const hasReads = outcome === 'ok' && value !== null;
    const steps: Step[] = [];
    for (const step of listSteps(hasReads ? value : input)) {
      const is = getKind(step)!;
      const key = step[1] ?? null;
      if (is === 'read' && !hasReads) continue;
      // The keys 1 and "1" differ, so the second one keeps its quotes.
      const name = typeof key === 'string' && !numbers.has(key) ? key : canonical(key);
      steps.push({ is, key: name, value: step[2] ?? null });
    }
    const times = {
      begun: isBeginGuessed ? -1 : begun,
      ended: outcome === 'ok' ? ended : Infinity,
    };
    return { id, outcome, steps, ...times };
  });
}

export function listSteps(value: Json): readonly (readonly Json[])[] {
  return isTransaction(value) ? value : [];
}

/** True if a transaction succeeds with other steps, or without the values that it read. */
export function isAltered({ outcome, input, value }: WorkloadOperation): boolean {
  if (outcome !== 'ok' || input === null) return false;
  const invoked = listSteps(input);
  const completed = listSteps(value);
  if (value === null) return invoked.some((step) => getKind(step) === 'read');
  const isSame = (step: readonly Json[], index: number): boolean => {
    const kind = getKind(step);
    const other = completed[index] ?? [];
    if (kind !== getKind(other) || !isEqualJson(step[1] ?? null, other[1] ?? null)) return false;
    return kind === 'read' ? other.length === 3 : isEqualJson(step[2] ?? null, other[2] ?? null);
  };
  return invoked.length !== completed.length || !invoked.every(isSame);
}
