/**
 * Isolation checker for transactions on lists and registers. It follows Adya's definitions: a
 * history satisfies a level if some order of each key's versions gives no anomaly that the level
 * forbids. A transaction with an unknown outcome may have committed or aborted.
 *
 *     T1  read x = [], append 1 to y       T1 -rw(x)-> T2 -rw(y)-> T1
 *     T2  read y = [], append 2 to x       G2-item: snapshot isolation holds, serializability not.
 *
 * Like Elle, it infers dependencies from the reads, and looks for cycles in near linear time. Where
 * the reads leave the order of writes open, Elle stops and this checker searches, so that a pass
 * means that an order exists.
 */
import { assert } from '../../base/assert.ts';
import type { Fields } from '../../base/text/fields.ts';
import type { Judgement } from '../claims/claim.ts';
import { isEqualJson, isList } from '../models/model.ts';
import { computeDefaultBudget } from '../search/problem.ts';
import { findCycles, findRealTimeCycle, hasProcessOrder } from './cycles.ts';
import { DependencyGraph } from './graph.ts';
import { findCommitted, groupByKey, type KeyHistory } from './keys.ts';
import { isAtLeast, LEVELS, type Level } from './levels.ts';
import { ListKey } from './lists.ts';
import { getRow } from '../models/database.ts';
import { RegisterKey } from './registers.ts';
import { searchSerialOrder } from './repeated-values.ts';
import { SourceChoices } from './sources.ts';
import type { Access, Anomaly, Cycle, CycleAnomaly, Transaction } from './transaction.ts';
import { searchWriteOrders } from './write-orders.ts';

export interface IsolationResult {
  readonly outcome: Judgement['outcome'];
  /** One example of each kind, including the kinds that the level allows. */
  readonly anomalies: readonly Anomaly[];
  /** The strongest level, up to the requested one, that is known to hold. */
  readonly satisfies: Level | null;
  /** A read that several writes could explain. */
  readonly ambiguous: Access | null;
}

export interface IsolationOptions {
  /** The initial value of each key. Other keys start as null, which is also the empty list. */
  readonly initial?: Fields;
  /** The steps of each search. */
  readonly budget?: number | undefined;
  /** The process of each transaction, if the order of each process must be kept. */
  readonly processes?: readonly string[] | undefined;
}

/** @param transactions in order of invocation */
export function checkIsolation(
  transactions: readonly Transaction[],
  level: Level,
  options: IsolationOptions = {},
): IsolationResult {
  const { initial = {}, processes } = options;
  const budget = options.budget ?? computeDefaultBudget(transactions.length);
  const { graph, hasRegisters } = buildGraph({ transactions, initial, processes }, null);
  const history = { transactions, graph, hasRegisters, initial, budget, processes };
  const known = listAnomalies(history, level);
  // A search explains its failure by what it assumed, so only the weakest failing level counts.
  let searched: Anomaly[] = [];
  let satisfies: Level | null = null;
  for (const one of LEVELS.filter((weaker) => isAtLeast(level, weaker)).reverse()) {
    if (known.some((anomaly) => isAtLeast(one, anomaly.level))) continue;
    const found = searchLevel(history, one);
    if (found) searched = [found];
    if (found !== null) continue;
    satisfies = one;
    break;
  }
  const anomalies = [...known, ...searched];
  const isViolated = anomalies.some((anomaly) => isAtLeast(level, anomaly.level));
  const outcome = isViolated ? 'violated' : satisfies === level ? 'holds' : 'unknown';
  return { outcome, anomalies, satisfies, ambiguous: graph.ambiguous };
}

function buildGraph(
  {
    transactions,
    initial,
    processes,
  }: Pick<InferredHistory, 'transactions' | 'initial' | 'processes'>,
  sources: SourceChoices | null,
) {
  const graph = new DependencyGraph(transactions.length, sources);
  const keys = groupByKey(transactions).flatMap((history) => {
    const changed = history.reads.find(({ previous, step }) => {
      return previous && !isSameRead(history, previous, { step });
    });
    if (changed) graph.report('non-repeatable-read', { read: changed, other: changed.previous });
    if (history.hasAppends && history.hasWrites) {
      graph.ambiguous ??= history.reads[0] ?? null;
      return [];
    }
    const Key = isListKey(history) ? ListKey : RegisterKey;
    return new Key(history, getRow(initial, history.key), graph);
  });
  const observed = keys.flatMap((key) => [...key.checkReads()]);
  const committed = findCommitted(transactions, observed);
  for (const key of keys) key.addDependencies(committed);
  if (processes) graph.addProcessOrder(transactions, processes);
  return { graph, hasRegisters: keys.some((key) => key instanceof RegisterKey) };
}

function isListKey({ hasAppends, hasWrites, reads }: KeyHistory): boolean {
  return hasAppends || (!hasWrites && reads.every(({ step }) => isList(step.value ?? [])));
}

function isSameRead(history: KeyHistory, ...[a, b]: Pick<Access, 'step'>[]): boolean {
  const empty = history.hasWrites ? null : [];
  return isEqualJson(a!.step.value ?? empty, b!.step.value ?? empty);
}

function listAnomalies({ transactions, graph }: InferredHistory, level: Level): Anomaly[] {
  const late = level === 'strict-serializable' && findRealTimeCycle(transactions, graph.edges);
  const cycles = findCycles(graph.edges, (cycle) => isLostUpdate(cycle, graph));
  return [...graph.anomalies.values(), ...cycles, ...(late ? [late] : [])];
}

/** Two transactions that miss each other's write of one key are already reported by that name. */
function isLostUpdate(cycle: Cycle, { anomalies }: DependencyGraph): boolean {
  const keys = new Set(cycle.map((edge) => (edge.kind === 'rw' ? edge.from.step.key : null)));
  return keys.size === 1 && !keys.has(null) && anomalies.has('lost-update');
}

interface InferredHistory {
  readonly transactions: readonly Transaction[];
  readonly graph: DependencyGraph;
  readonly hasRegisters: boolean;
  readonly initial: Fields;
  readonly budget: number;
  readonly processes: IsolationOptions['processes'];
}

/**
 * Completes the check of a level that the known dependencies allow. Returns an anomaly, null if the
 * level holds, or undefined if that is unknown.
 */
function searchLevel(history: InferredHistory, level: Level): Anomaly | null | undefined {
  const { transactions, graph } = history;
  // Of the serial orders, only one that respects real time is known to keep each process's order.
  const isStrict = level === 'strict-serializable' || history.processes !== undefined;
  const found = searchOrders(history, level);
  if (found || !graph.ambiguous) return found;
  if (graph.sources) return undefined;
  const serial = searchSerialOrder(transactions, isStrict, history);
  const isDecided = serial === null || (serial && isAtLeast(level, serial.level));
  return isDecided ? serial : searchSources(history, level);
}

/** The cost of building and checking a graph, for each transaction. */
const STEPS_PER_TRANSACTION = 500;

/** Tries every choice of sources. If all fail, the result is the mildest of their anomalies. */
function searchSources(history: InferredHistory, level: Level): Anomaly | null | undefined {
  const { transactions, budget } = history;
  const sources = new SourceChoices();
  const getRank = (anomaly: Anomaly): number => LEVELS.indexOf(anomaly.level);
  let mildest: Anomaly | undefined;
  do {
    sources.steps += STEPS_PER_TRANSACTION * transactions.length;
    if (sources.steps > budget) return undefined;
    const chosen = { ...history, ...buildGraph(history, sources) };
    const [worst] = listAnomalies(chosen, level).sort((a, b) => getRank(a) - getRank(b));
    const found = worst && isAtLeast(level, worst.level) ? worst : searchLevel(chosen, level);
    if (!found) return found;
    if (!mildest || getRank(found) > getRank(mildest)) mildest = found;
  } while (sources.advance());
  return { ...mildest, isOneOfMany: true };
}

function searchOrders(history: InferredHistory, level: Level): Anomaly | null | undefined {
  const { transactions, graph, hasRegisters, budget } = history;
  // Below snapshot isolation, any topological order will do. So it will in a serial order for the
  // appends that nobody read.
  const isOpen = hasRegisters
    ? isAtLeast(level, 'snapshot-isolation')
    : level === 'snapshot-isolation';
  if (!isOpen || graph.unordered.length === 0) return null;
  const result = searchWriteOrders(transactions, graph, level, budget);
  if (result.answer !== 'none') return result.answer === 'found' ? null : undefined;
  const edges = graph.edges.concat(result.edges);
  const cycles = findCycles(edges).filter((one) => isAtLeast(level, one.level));
  const found =
    cycles.sort((a, b) => a.cycle.length - b.cycle.length)[0] ??
    findRealTimeCycle(transactions, edges);
  assert(found !== null, 'a failed search has closed a cycle');
  return { ...found, level, type: nameInferred(found, level) };
}

/** Another order of the writes may give a milder cycle, so the name says only what is certain. */
function nameInferred({ type, cycle, level: forbiddenAt }: CycleAnomaly, level: Level) {
  if (hasProcessOrder(cycle))
    return level === 'serializable' ? 'G2-item-process' : 'G-nonadjacent-process';
  if (level === 'serializable') return 'G2-item';
  if (level === 'snapshot-isolation') return type === 'G-single' ? type : 'G-nonadjacent';
  return forbiddenAt === level ? type : (`${type}-realtime` as CycleAnomaly['type']);
}
