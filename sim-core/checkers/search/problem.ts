/** Search problems: histories converted to the form that the search uses. */
import type { Json } from '../../base/json.ts';
import type { HistoryOperation } from '../histories/history.ts';
import type { AnyModel } from '../models/all.ts';
import type { Chains } from './chains.ts';
import type { Problem } from './search.ts';
import { StateTable, type Apply } from './states.ts';

/**
 * Default budget of a short history, in search steps. A step is one check of a candidate operation,
 * and comparing states also costs steps. This budget takes about half a second. Counting steps
 * instead of time gives the same result on every machine.
 */
export const DEFAULT_BUDGET = 20_000_000;

const STEPS_PER_OPERATION = 2000;

/** Returns the budget of a history whose user gave none. It grows above 10,000 operations. */
export function computeDefaultBudget(operations: number): number {
  return Math.max(DEFAULT_BUDGET, STEPS_PER_OPERATION * operations);
}

/**
 * Drops the operations that carry no information: failures other than rejections, and reads with an
 * unknown outcome.
 */
export function filterInformative(
  model: AnyModel,
  history: readonly HistoryOperation[],
): HistoryOperation[] {
  return history.filter(({ name, outcome, error }) => {
    const operation = model.operations[name];
    if (outcome === 'fail') return operation?.refusals?.includes(error) ?? false;
    return outcome === 'ok' || operation?.reads !== true;
  });
}

/** Returns the history up to the return of `last`. Operations still open become pending. */
export function truncateAtReturn(
  last: HistoryOperation,
  operations: readonly HistoryOperation[],
): HistoryOperation[] {
  const begun = operations.filter((one) => one.begun < last.ended);
  return begun.map((one) => (one.ended > last.ended ? { ...one, ended: Infinity } : one));
}

/** Input to a search. The operations are informative, and in order of invocation. */
export interface SearchInput {
  readonly model: AnyModel;
  readonly operations: readonly HistoryOperation[];
  readonly initial: Json;
  /** For each operation, its kind. Equal kinds have equal effects. By default, all kinds differ. */
  readonly kinds?: Int32Array;
}

/** @param apply the transition function, if it differs from the model's */
export function createProblem(
  { model, operations, initial, kinds }: SearchInput,
  chains: Chains,
  apply: Apply = model.apply,
): Problem {
  const states = new StateTable(apply, operations);
  const { length } = operations;
  const begun = new Float64Array(length);
  const ended = new Float64Array(length);
  const pure = new Uint8Array(length);
  const ownKinds = new Int32Array(length);
  operations.forEach((operation, number) => {
    ownKinds[number] = number;
    begun[number] = operation.begun;
    ended[number] = operation.ended;
    const reads = operation.outcome === 'fail' || model.operations[operation.name]?.reads;
    pure[number] = reads ? 1 : 0;
  });
  const first = states.intern(initial);
  return { chains, states, initial: first, begun, ended, pure, kinds: kinds ?? ownKinds };
}
