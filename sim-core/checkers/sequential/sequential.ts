/**
 * Sequential consistency checker. A history is sequentially consistent if it is equivalent to a
 * single-copy history that respects each client's program order, but not necessarily real time
 * (Lamport, "How to Make a Multiprocessor Computer That Correctly Executes Multiprocess Programs",
 * 1979).
 *
 *     A  |- write 1 -|                        Not linearizable: the write had ended. Sequentially
 *     B                  |- read nothing -|   consistent: read nothing, write 1.
 *
 * A client is a node. An operation precedes those that the client begins after it ends. A client's
 * concurrent calls are unordered, and a call with an unknown outcome precedes nothing.
 *
 * The property is not local: two objects may each have an order but no common one (Herlihy and
 * Wing, 1990, section 3.3). The checker therefore runs the linearizability search without real time
 * over all keys at once. That is exponential in the worst case, so it has a step budget. A
 * linearizable history is sequentially consistent, so linearizability is checked first.
 */
import type { Json } from '../../base/json.ts';
import { describeState } from '../linearizability/explain.ts';
import type { HistoryOperation } from '../histories/history.ts';
import {
  checkLinearizability,
  getInitialState,
  mergeKeyOrders,
  type LinearizabilityOptions,
  type PartialOrder,
} from '../linearizability/linearizability.ts';
import { selectOperations } from '../linearizability/linearizability-object.ts';
import type { AnyModel } from '../models/all.ts';
import { buildClientChains } from '../search/chains.ts';
import { computeDefaultBudget, createProblem, filterInformative } from '../search/problem.ts';
import { search } from '../search/search.ts';
import type { Apply } from '../search/states.ts';

export type SequentialResult =
  | { readonly answer: 'sequentially consistent'; readonly order: readonly HistoryOperation[] }
  | {
      readonly answer: 'not sequentially consistent';
      /** A few of the orders that get furthest, longest first. */
      readonly longest: readonly StuckOrder[];
    }
  | {
      readonly answer: 'unknown';
      readonly longest: readonly StuckOrder[];
      readonly steps: number;
      readonly operations: number;
    };

/** Its state describes the objects of the next operations. */
export interface StuckOrder extends PartialOrder {
  /** The next operation of each client. None of them can follow the order. */
  readonly next: readonly HistoryOperation[];
}

/** @param history operations in order of invocation */
export function checkSequential(
  model: AnyModel,
  history: readonly HistoryOperation[],
  options: LinearizabilityOptions = {},
): SequentialResult {
  const operations = filterInformative(model, history);
  const realTime = checkLinearizability(model, operations, options);
  if (realTime.answer === 'linearizable') {
    return { answer: 'sequentially consistent', order: mergeKeyOrders(realTime.keys) };
  }
  const initial: Json = {};
  const apply = applyByKey(model, options);
  const problem = createProblem(
    { model, operations, initial },
    buildClientChains(operations),
    apply,
  );
  const found = search(problem, options.budget ?? computeDefaultBudget(history.length));
  const toOrder = (numbers: Iterable<number>) => selectOperations(operations, numbers);
  if (found.answer === 'yes') {
    return { answer: 'sequentially consistent', order: toOrder(found.order) };
  }
  const longest = found.longest.map((partial): StuckOrder => {
    const order = toOrder(partial.order);
    const next = findNextOperations(operations, order);
    const states = [...new Set(next.map(({ key }) => key))].map((key) => {
      const state = getObject(problem.states.get(partial.state), key, model, options);
      return describeState(model, key, model.words(state));
    });
    return { order, state: states.join(', '), next };
  });
  if (found.answer === 'no') return { answer: 'not sequentially consistent', longest };
  return { answer: 'unknown', longest, steps: found.steps, operations: operations.length };
}

/** The combined state of all objects, by key. */
type Objects = { readonly [key: string]: Json };

function applyByKey(model: AnyModel, options: LinearizabilityOptions): Apply {
  return (state, operation) => {
    const { key } = operation;
    const before = getObject(state, key, model, options);
    const next = model.apply(before, operation);
    if (next === null) return null;
    // The cast is safe: the function receives only the empty state and states that it returned.
    return { state: next.state === before ? state : { ...(state as Objects), [key]: next.state } };
  };
}

function getObject(
  state: Json,
  key: string,
  model: AnyModel,
  options: LinearizabilityOptions,
): Json {
  const objects = state as Objects;
  return Object.hasOwn(objects, key)
    ? (objects[key] ?? null)
    : getInitialState(model, key, options);
}

function findNextOperations(
  operations: readonly HistoryOperation[],
  order: readonly HistoryOperation[],
): HistoryOperation[] {
  const placed = new Set(order);
  const clients = new Set<string>();
  return operations.filter((operation) => {
    const { node, outcome } = operation;
    if (placed.has(operation) || outcome === 'info' || clients.has(node)) return false;
    clients.add(node);
    return true;
  });
}
