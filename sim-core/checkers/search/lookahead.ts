/**
 * Search with lookahead. It gives the same result as the plain search, often in far fewer steps,
 * but does not find every state in which a history gets stuck. It uses four optimizations:
 * - It prunes a state from which the next result is impossible (`Model.supply`).
 * - It merges states that no call distinguishes (`Model.mergeStates`), and treats calls with the
 *   same effect as interchangeable for every kind of object.
 * - It places a call as early as possible if its effect is never undone and conflicts with no other
 *   call (`Model.settled`).
 * - It places a call with an unknown outcome only if that changes what happens next.
 *
 * For example, if four concurrent appends of a, b, c and d are followed by a get of “bdca”, the
 * first four steps leave only one of the 24 orders, because the value must be a prefix of “bdca”.
 */
import { getInt } from '../../base/checked.ts';
import { canonical } from '../../base/json.ts';
import type { HistoryOperation } from '../histories/history.ts';
import type { AnyModel } from '../models/all.ts';
import { buildRealTimeChains, type Chains } from './chains.ts';
import { createProblem, type SearchInput } from './problem.ts';
import type { Problem } from './search.ts';
import type { StateTable } from './states.ts';

/** Cost of a feasibility check, in steps per call that may precede the checked operation. */
const CHECK_COST = 10;

/** @param isPooled true to give unknown outcomes with the same effect one chain */
export function createLookaheadProblem(input: SearchInput, isPooled = false): Problem {
  const { model, operations, initial } = input;
  const merge = model.mergeStates?.(operations) ?? null;
  const toRepresentative = merge ?? ((state) => state);
  const kinds = computeKinds(model, operations, toRepresentative);
  const chains = buildRealTimeChains(operations, isPooled ? kinds : undefined);
  const problem = createProblem(
    { ...input, initial: toRepresentative(initial), kinds },
    chains,
    (state, operation) => {
      const next = model.apply(state, operation);
      return next && merge ? { state: merge(next.state) } : next;
    },
  );
  return { ...problem, ahead: new Lookahead(model, operations, chains, problem.states) };
}

export class Lookahead {
  private readonly settled: readonly (readonly number[] | null)[] | null;
  /**
   * For each operation, the next in its chain (itself included) whose result may become impossible,
   * or -1.
   */
  private readonly nextCheckable: Int32Array;
  /** For each operation, 1 if it is placed. */
  private readonly isPlaced: Uint8Array;
  cost = 0;

  constructor(
    private readonly model: AnyModel,
    private readonly operations: readonly HistoryOperation[],
    private readonly chains: Chains,
    private readonly states: StateTable,
  ) {
    // An operation that need not be placed cannot block another.
    const isRequired = (number: number): boolean => operations[number]?.ended !== Infinity;
    const settled = model.settled?.(operations) ?? null;
    this.settled = settled && settled.map((before) => before && before.filter(isRequired));
    this.isPlaced = new Uint8Array(operations.length);
    this.nextCheckable = new Int32Array(operations.length).fill(-1);
    for (let number = operations.length - 1; number >= 0; number--) {
      const operation = operations[number];
      const after = getInt(chains.after, number);
      const canFail = operation && isRequired(number) && mayBeImpossible(model, operation);
      this.nextCheckable[number] = canFail ? number : (this.nextCheckable[after] ?? -1);
    }
  }

  place(operation: number, isPlaced: boolean): void {
    this.isPlaced[operation] = isPlaced ? 1 : 0;
  }

  /** True if the operation's position is fixed: it comes right after its predecessors. */
  isSettled(operation: number): boolean {
    return (this.settled?.[operation] ?? null) !== null;
  }

  mayComeAtOnce(operation: number): boolean {
    const before = this.settled?.[operation] ?? null;
    return before !== null && before.every((one) => this.isPlaced[one] === 1);
  }

  /** True if the earliest remaining result has become impossible. */
  isDeadEnd(heads: Int32Array, state: number): boolean {
    const next = this.findNextCheckable(heads);
    const operation = this.operations[next];
    if (!operation) return false;
    const supply = this.model.supply(this.states.get(state));
    this.cost += this.states.sizeOf(state);
    for (const head of heads) {
      for (let one = head; one >= 0; one = getInt(this.chains.after, one)) {
        const other = this.operations[one];
        if (!other || other.begun > operation.ended) break;
        this.cost += CHECK_COST;
        if (one !== next) supply.add(other);
        // The rest of the chain repeats this call.
        if (other.ended === Infinity && supply.ignoresRepeats) break;
      }
    }
    return !supply.allows(operation);
  }

  private findNextCheckable(heads: Int32Array): number {
    this.cost += CHECK_COST * heads.length;
    let next = -1;
    let soonest = Infinity;
    for (const head of heads) {
      const checkable = this.nextCheckable[head] ?? -1;
      const ended = this.operations[checkable]?.ended ?? Infinity;
      if (ended < soonest) {
        next = checkable;
        soonest = ended;
      }
    }
    return next;
  }
}

export function mayBeImpossible(model: AnyModel, { name, outcome }: HistoryOperation): boolean {
  const { returns, refusals } = model.operations[name] ?? {};
  return outcome === 'fail' || returns !== undefined || refusals !== undefined;
}

/** Returns, for each operation, the first operation with the same effect on every state. */
function computeKinds(
  model: AnyModel,
  operations: readonly HistoryOperation[],
  toRepresentative: (state: HistoryOperation['value']) => HistoryOperation['value'],
): Int32Array {
  const firsts = new Map<string, number>();
  return Int32Array.from(operations, (operation, number) => {
    const { name, args, outcome, value, error } = operation;
    const plain = model.plain?.(operation) ?? null;
    const effect =
      plain?.is === 'write'
        ? canonical(['', toRepresentative(plain.value)])
        : canonical([name, args, outcome, value, error]);
    const first = firsts.get(effect) ?? number;
    firsts.set(effect, first);
    return first;
  });
}
