/**
 * The three textbook definitions of causal consistency, for small histories of reads and writes.
 *
 * - Weak causal consistency is CC (`check.ts`). No read returns a write that another write in its
 *   causal past has replaced.
 * - Causal memory (Ahamad et al., "Causal Memory", 1995). Each client has one order of all writes
 *   and its own reads, which respects the causal order and explains those reads.
 * - Causal convergence (CCv in Bouajjani et al., 2017). All clients share one order of the writes,
 *   which respects the causal order. Each read returns the last write in its causal past.
 *
 * The last two imply the first, and neither implies the other. If values repeat, a definition holds
 * if it holds for some choice of the write that each read observed. A client's order must then give
 * each read that very write, and not merely an equal value.
 */
import type { HistoryOperation } from '../histories/history.ts';
import type { LinearizabilityOptions } from '../linearizability/linearizability.ts';
import type { AnyModel } from '../models/all.ts';
import { computeDefaultBudget } from '../search/problem.ts';
import { sortGraph } from '../histories/sort-graph.ts';
import { checkCausal } from './check.ts';
import type { CausalAnomaly, CausalOrder, Sources } from './order.ts';
import { listChoices, searchSources, toReadsFrom, toSources } from './sources.ts';
import type { Choices, ReadsFrom } from './sources.ts';
import { orderForAll, orderForClient, type WriteConflict } from './write-order.ts';

export interface CausalDefinitions {
  /** The order has all operations, and extends the causal order. It need not explain the reads. */
  readonly weak: CausalDecision<CommonOrder>;
  readonly memory: CausalDecision<ClientOrders>;
  /** The order has all operations. Each read returns the last write in its causal past. */
  readonly convergence: CausalDecision<CommonOrder>;
}

type CausalDecision<Proof> =
  | ({ readonly answer: 'yes'; readonly readsFrom: ReadsFrom } & Proof)
  | ({ readonly answer: 'no' } & CausalRefutation)
  | { readonly answer: 'unknown' };

export interface CausalRefutation {
  readonly anomaly: CausalAnomaly | WriteConflict;
  /** True if the anomaly assumes one choice of writes. Every other choice has one too. */
  readonly isOneChoice: boolean;
}

interface CommonOrder {
  readonly order: readonly HistoryOperation[];
}

interface ClientOrders {
  /** For each client, an order of all writes and its own reads. */
  readonly orders: ReadonlyMap<string, readonly HistoryOperation[]>;
}

/** Steps for each definition, unless the caller gives a budget. They take under a second. */
const DEFAULT_BUDGET = 1_000_000;

const UNKNOWN = { answer: 'unknown' } as const;

/** @param history operations in order of invocation, which `validateCausal` accepts */
export function decideCausalDefinitions(
  model: AnyModel,
  history: readonly HistoryOperation[],
  options: LinearizabilityOptions = {},
): CausalDefinitions {
  const { budget = DEFAULT_BUDGET } = options;
  const found = checkCausal(model, history, { ...options, budget });
  if (found.answer !== 'causally consistent') {
    const all = found.answer === 'unknown' ? UNKNOWN : { ...found, answer: 'no' as const };
    return { weak: all, memory: all, convergence: all };
  }
  const start = toStart(listChoices(model, history, options), found.readsFrom);
  const { order } = start;
  const sorted = sortGraph(order.listEdges(start.sources));
  const extension = 'order' in sorted ? sorted.order.map((index) => order.get(index)) : [];
  const attempts = budget / Math.max(1, order.cells);
  return {
    weak: { answer: 'yes', readsFrom: found.readsFrom, order: extension },
    memory: decideMemory(start, history, budget),
    convergence: decide(start, (sources) => orderForAll(order, sources), attempts),
  };
}

/** @param readsFrom a choice of writes that satisfies CC */
export function decideCausalMemory(
  model: AnyModel,
  history: readonly HistoryOperation[],
  readsFrom: ReadsFrom,
  options: LinearizabilityOptions,
): CausalDefinitions['memory'] {
  const { budget = computeDefaultBudget(history.length) } = options;
  const start = toStart(listChoices(model, history, options), readsFrom);
  const clients = new Set(history.map(({ node }) => node)).size;
  const isAffordable = clients * start.order.cells <= CELLS_PER_STEP * budget;
  return isAffordable ? decideMemory(start, history, budget) : UNKNOWN;
}

/** Each client's order takes a few passes over all vector clocks, whose cells are cheap. */
const CELLS_PER_STEP = 20;

type Start = Choices & { readonly sources: Sources };

function toStart(choices: Choices, readsFrom: ReadsFrom): Start {
  return { ...choices, sources: toSources(choices.order, readsFrom) };
}

function decideMemory(
  start: Start,
  history: readonly HistoryOperation[],
  budget: number,
): CausalDefinitions['memory'] {
  const { order, reads } = start;
  if (hasOverlap(reads.map(({ index }) => order.get(index)))) return UNKNOWN;
  const clients = [...new Set(history.map(({ node }) => node))];
  const attempts = budget / Math.max(1, order.cells) / Math.max(1, clients.length);
  return decide(start, orderEachClient(order, clients), attempts);
}

/** Tries the choice that satisfies CC, and searches the others only if that one fails. */
function decide<Proof extends object>(
  { order, reads, sources }: Start,
  prove: (sources: Sources) => Proof | WriteConflict,
  attempts: number,
): CausalDecision<Proof> {
  const first = prove(sources);
  if (!isConflict(first)) {
    return { answer: 'yes', readsFrom: toReadsFrom(order, sources), ...first };
  }
  const isOneChoice = reads.some(({ candidates }) => candidates.length > 1);
  const isRuledOut = (some: Sources) =>
    order.findAnomaly(some) ?? (isConflict(prove(some)) || null);
  const found = isOneChoice ? searchSources(reads, isRuledOut, attempts) : { isOneChoice };
  if (found === null) return UNKNOWN;
  if ('sources' in found) return decide({ order, reads, sources: found.sources }, prove, 0);
  return { answer: 'no', anomaly: first, isOneChoice: found.isOneChoice };
}

function orderEachClient(causal: CausalOrder, clients: readonly string[]) {
  return (sources: Sources): ClientOrders | WriteConflict => {
    const reads = new Set([...sources.keys()].map((read) => causal.get(read)));
    const orders = new Map<string, readonly HistoryOperation[]>();
    for (const client of clients) {
      const found = orderForClient(causal, sources, client);
      if (isConflict(found)) return found;
      const visible = found.order.filter((one) => one.node === client || !reads.has(one));
      orders.set(client, visible);
    }
    return { orders };
  };
}

function isConflict(result: object): result is WriteConflict {
  return 'cycle' in result;
}

/** Causal memory is defined for sequential processes. */
function hasOverlap(reads: readonly HistoryOperation[]): boolean {
  const lastEnds = new Map<string, number>();
  return reads.some(({ node, begun, ended }) => {
    const isEarly = begun < (lastEnds.get(node) ?? -1);
    lastEnds.set(node, ended);
    return isEarly;
  });
}
