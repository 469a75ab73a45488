/**
 * Linearizability of a single object. The methods are tried from the cheapest to the most
 * expensive:
 * 1. Replay the execution order that the store reported, if the run has one. A valid order proves
 *    linearizability. An invalid one proves nothing, because another order may exist.
 * 2. If any order will do, try a simple search for sparse histories (`search/sparse.ts`).
 * 3. If values are unique, use the O(n log n) algorithms for registers and queues (`unique/`).
 * 4. Run a short search. If no order exists, the search finds every state that the object could be
 *    in when the history gets stuck.
 * 5. Look for a result that no call could have produced.
 * 6. Run a search with lookahead (`search/lookahead.ts`) and with fewer unknown outcomes
 *    (`search/unknown-outcomes.ts`), which can be repeated with a larger budget.
 */
import { assert } from '../../base/assert.ts';
import { getItem } from '../../base/checked.ts';
import type { Json } from '../../base/json.ts';
import type { HistoryOperation } from '../histories/history.ts';
import type {
  UndecidedSearch,
  KeyOrder,
  LinearizabilityResult,
  PartialOrder,
} from './linearizability.ts';
import { projectPartitions } from './linearizability-parts.ts';
import type { AnyModel } from '../models/all.ts';
import { isList } from '../models/model.ts';
import { createLookaheadProblem } from '../search/lookahead.ts';
import { buildRealTimeChains } from '../search/chains.ts';
import { createProblem, truncateAtReturn } from '../search/problem.ts';
import { search, type Problem, type SearchResult } from '../search/search.ts';
import { searchSparse } from '../search/sparse.ts';
import { narrowUnknownOutcomes } from '../search/unknown-outcomes.ts';
import { findImpassable } from '../search/window.ts';
import { toPlainCalls, type Conflict, type PlainCalls, type QuickResult } from '../unique/calls.ts';
import { findImpossibleResult } from '../unique/impossible-result.ts';
import { checkQueue } from '../unique/queues.ts';
import { checkRegister } from '../unique/registers.ts';

/** The history of an object, or of one partition of it. */
export interface ObjectHistory {
  readonly model: AnyModel;
  readonly key: string;
  /** The informative operations, in order of invocation. */
  readonly operations: readonly HistoryOperation[];
  readonly isPart: boolean;
  readonly initial: Json;
  /** True if the verdict will read the same for every order of all operations. */
  readonly acceptsAnyOrder?: boolean;
}

export type ObjectResult =
  | ({ readonly answer: 'linearizable' } & KeyOrder)
  | Exclude<LinearizabilityResult, { answer: 'linearizable' }>;

export const STORE_ORDER = 'the store’s own order';

/** Step budget for explaining a history that is already known not to be linearizable. */
const EXPLANATION_BUDGET = 200_000;

/** Maximum history length for bisection, which searches the history repeatedly. */
const MAX_BISECTED = 3000;

/**
 * The search of a short history keeps its unknown outcomes as they are. They cost little there, and
 * they decide which order the verdict of a lesson shows.
 */
const MAX_SHORT = 200;

export class ObjectChecker {
  /** Search steps used so far. */
  steps = 0;
  private readonly storeOrder: HistoryOperation[] | null;

  constructor(private readonly object: ObjectHistory) {
    this.storeOrder = getStoreOrder(object.operations);
  }

  /**
   * @param replayBudget the budget for replaying the store's execution order
   * @param budget the budget for the search, in steps
   */
  firstPass(replayBudget: number, budget: number): ObjectResult {
    const { model, key, operations, initial } = this.object;
    if (
      this.storeOrder &&
      isValidOrder(model, { initial, budget: replayBudget }, this.storeOrder)
    ) {
      return { answer: 'linearizable', key, order: this.storeOrder, method: STORE_ORDER };
    }
    const order = this.object.acceptsAnyOrder ? searchSparse(this.object, budget) : null;
    if (order) return { answer: 'linearizable', key, order, method: 'search' };
    const register = toPlainCalls(model, operations, ['write', 'read']);
    const quick = checkWithoutSearch(this.object, register);
    if (quick?.order) {
      return { answer: 'linearizable', key, order: quick.order, method: 'unique values' };
    }
    const input = { model, operations, initial, ...(register ? { kinds: register.kinds } : {}) };
    const problem = createProblem(input, buildRealTimeChains(operations));
    const found = this.search(problem, quick ? Math.min(budget, EXPLANATION_BUDGET) : budget);
    if (found.answer === 'yes') return this.accept(found);
    // A short search that found no order explains the violation better than a conflict does.
    if (found.answer === 'gave up' || found.steps > EXPLANATION_BUDGET) {
      const clash = quick?.clash ?? findImpossibleResult(this.object);
      if (clash) return this.refute(clash);
    }
    // More steps can help even if this search ran out of memory, because lookahead needs less.
    if (found.answer === 'gave up') return this.giveUp({ ...found, isFull: false });
    const { due, longest } = this.stuck(found);
    // For a partition, describe only the part of the state that concerns the due operation.
    const about = this.object.isPart ? due : null;
    const states = found.states.map((state) => model.words(problem.states.get(state), about));
    const distinctStates = [...new Set(states)];
    return {
      answer: 'not linearizable',
      key,
      culprit: due,
      longest,
      states: distinctStates,
      conflictsWith: null,
    };
  }

  /** Searches again from the start, with lookahead. */
  retry(budget: number): ObjectResult {
    const bad = this.findBadPartition(budget);
    if (bad) return bad;
    const { operations: all } = this.object;
    const isLong = all.length > MAX_SHORT;
    const { operations, originals } = isLong
      ? narrowUnknownOutcomes(this.object)
      : { operations: all, originals: all };
    const input = { ...this.object, operations };
    const problem: Problem = {
      ...createLookaheadProblem(input, isLong),
      findImpassable: (due) => findImpassable(input, due),
    };
    const found = this.search(problem, budget);
    if (found.answer === 'yes') return this.accept(found, originals);
    if (found.answer === 'gave up') return this.giveUp(found, originals);
    // Lookahead may stop at an operation that ends just before the impossible result.
    const culprit = originals[findImpassable(input, found.due)] ?? getItem(originals, found.due);
    return this.refute({ culprit, against: null });
  }

  /**
   * For an object with whole-object reads, finds a partition that is not linearizable by itself.
   */
  private findBadPartition(budget: number): ObjectResult | null {
    const { model, operations } = this.object;
    for (const part of projectPartitions(model, operations)) {
      const checker = new ObjectChecker({ ...this.object, operations: part, isPart: true });
      const result = checker.firstPass(budget, Math.min(budget, EXPLANATION_BUDGET));
      this.steps += checker.steps;
      if (result.answer !== 'not linearizable') continue;
      const [culprit = result.culprit] = this.restoreOriginals([result.culprit]);
      const longest = result.longest.map(({ order, state }) => {
        return { order: this.restoreOriginals(order), state };
      });
      return { ...result, culprit, longest };
    }
    return null;
  }

  /** Maps modified copies of operations back to the originals in the history. */
  private restoreOriginals(changed: readonly HistoryOperation[]): HistoryOperation[] {
    const byBeginning = new Map(this.object.operations.map((one) => [one.begun, one]));
    return changed.map((one) => byBeginning.get(one.begun) ?? one);
  }

  private ahead(operations: readonly HistoryOperation[]) {
    const { model, initial } = this.object;
    return createLookaheadProblem({ model, operations, initial });
  }

  private search(problem: Problem, budget: number): SearchResult {
    const found = search(problem, budget);
    this.steps += found.steps;
    return found;
  }

  private accept({ order }: SearchResult, operations = this.object.operations): ObjectResult {
    const { key } = this.object;
    return {
      answer: 'linearizable',
      key,
      order: selectOperations(operations, order),
      method: 'search',
    };
  }

  /** Builds the refutation for a known conflict, with a partial order if one is found quickly. */
  private refute(clash: Conflict): ObjectResult {
    const { key, operations } = this.object;
    const culprit = this.findCulprit() ?? clash.culprit;
    const against = culprit === clash.culprit ? clash.against : null;
    const before = truncateAtReturn(culprit, operations).filter(
      (one) => one.begun !== culprit.begun,
    );
    const found = search(this.ahead(before), EXPLANATION_BUDGET);
    const order = this.restoreOriginals(selectOperations(before, found.order));
    const longest = found.answer === 'yes' ? [this.partial(order, culprit)] : [];
    return {
      answer: 'not linearizable',
      key,
      culprit,
      conflictsWith: against,
      longest,
      states: [],
    };
  }

  /**
   * Bisects the history to find the first operation whose return makes it non-linearizable. Returns
   * null if that takes too long.
   */
  private findCulprit(): HistoryOperation | null {
    const { operations } = this.object;
    if (operations.length > MAX_BISECTED) return null;
    const ended = operations.filter((one) => one.ended !== Infinity);
    ended.sort((a, b) => a.ended - b.ended);
    let low = 0;
    let high = ended.length - 1;
    while (low < high) {
      const middle = (low + high) >>> 1;
      const last = ended[middle];
      const known = last ? truncateAtReturn(last, operations) : [];
      const { answer } = search(this.ahead(known), EXPLANATION_BUDGET);
      if (answer === 'gave up') return null;
      if (answer === 'yes') low = middle + 1;
      else high = middle;
    }
    return ended[high] ?? null;
  }

  private stuck(
    { due: number, longest }: SearchResult,
    operations = this.object.operations,
  ): Pick<UndecidedSearch, 'due' | 'longest'> {
    const due = operations[number];
    assert(due !== undefined, 'an incomplete order must have a due operation');
    const orders = longest.map(({ order }) =>
      this.partial(selectOperations(operations, order), due),
    );
    return { due, longest: orders };
  }

  private partial(order: readonly HistoryOperation[], due: HistoryOperation): PartialOrder {
    const { model, initial, isPart } = this.object;
    let state = initial;
    for (const operation of order) {
      const next = model.apply(state, operation);
      if (next) ({ state } = next);
    }
    return { order, state: model.words(state, isPart ? due : null) };
  }

  private giveUp(found: SearchResult, searched = this.object.operations): ObjectResult {
    const { key, operations } = this.object;
    const { due, longest } = this.stuck(found, searched);
    const tried: UndecidedSearch['stats'] = {
      steps: this.steps,
      operations: operations.length,
      placed: longest[0]?.order.length ?? 0,
      open: buildRealTimeChains(operations).first.length,
      triedStoreOrder: this.storeOrder !== null,
      isFull: found.isFull,
    };
    return { answer: 'unknown', key, due, longest, stats: tried };
  }
}

/** Looks up operations by index. */
export function selectOperations(
  operations: readonly HistoryOperation[],
  numbers: Iterable<number>,
): HistoryOperation[] {
  const order: HistoryOperation[] = [];
  for (const number of numbers) {
    const operation = operations[number];
    if (operation) order.push(operation);
  }
  return order;
}

/** Returns the store's execution order, or null if a completed operation has no execution point. */
function getStoreOrder(operations: readonly HistoryOperation[]): HistoryOperation[] | null {
  if (operations.some(({ point, ended }) => point < 0 && ended !== Infinity)) return null;
  const executed = operations.filter(({ point }) => point >= 0);
  return executed.sort((a, b) => a.point - b.point);
}

/**
 * True if the order respects real time and is legal for the model. Also returns false if the states
 * grow so large that the replay would cost more than a search.
 */
function isValidOrder(
  model: AnyModel,
  { initial, budget }: { readonly initial: Json; readonly budget: number },
  order: readonly HistoryOperation[],
): boolean {
  let state = initial;
  let begun = -1;
  let length = 0;
  for (const operation of order) {
    if (operation.ended < begun) return false;
    begun = Math.max(begun, operation.begun);
    const next = model.apply(state, operation);
    length += isList(state) ? state.length : 0;
    if (next === null || length > budget) return false;
    state = next.state;
  }
  return true;
}

function checkWithoutSearch(
  object: ObjectHistory,
  register: PlainCalls | null,
): QuickResult | null {
  const { model, operations, initial } = object;
  if (register?.isUnique) return checkRegister(register.calls, initial);
  const queue = register ? null : toPlainCalls(model, operations, ['enqueue', 'dequeue', 'empty']);
  return queue && isList(initial) ? checkQueue(queue.calls, initial) : null;
}
