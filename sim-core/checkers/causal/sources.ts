/** The search for the write that each read observed. There is a choice only if values repeat. */
import { canonical, type Json } from '../../base/json.ts';
import type { HistoryOperation } from '../histories/history.ts';
import {
  getInitialState,
  type LinearizabilityOptions,
} from '../linearizability/linearizability.ts';
import type { AnyModel } from '../models/all.ts';
import { isEqualJson } from '../models/model.ts';
import { filterInformative } from '../search/problem.ts';
import { CausalOrder, INITIAL, type Sources } from './order.ts';

/** The write that each read observed, or null for the initial value. */
export type ReadsFrom = ReadonlyMap<HistoryOperation, HistoryOperation | null>;

export interface Read {
  readonly index: number;
  /** The writes of the value that the read returned, in order of invocation. */
  readonly candidates: readonly number[];
}

export interface Choices {
  readonly order: CausalOrder;
  readonly reads: readonly Read[];
}

type SearchResult<Anomaly> =
  | { readonly sources: Sources }
  | { readonly anomaly: Anomaly; readonly isOneChoice: boolean };

export function listChoices(
  model: AnyModel,
  history: readonly HistoryOperation[],
  options: LinearizabilityOptions,
): Choices {
  const operations = filterInformative(model, history);
  const getValue = (one: HistoryOperation): Json => model.plain?.(one)?.value ?? null;
  const writes: number[] = [];
  const byValue = new Map<string, number[]>();
  const cells = operations.map((one, index) => {
    const id = canonical([one.key, getValue(one)]);
    const isInitial = isEqualJson(getValue(one), getInitialState(model, one.key, options));
    const candidates = byValue.get(id) ?? (isInitial ? [INITIAL] : []);
    byValue.set(id, candidates);
    if (model.plain?.(one)?.is === 'read') return [{ index, candidates }];
    writes.push(index);
    candidates.push(index);
    return [];
  });
  return { order: new CausalOrder(operations, writes), reads: cells.flat() };
}

/**
 * Fixes the reads that have one candidate, and backtracks over the others. Returns null if it needs
 * more than `attempts` calls of `findAnomaly`.
 * @param findAnomaly checks the reads that have a source. More sources never remove an anomaly.
 */
export function searchSources<Anomaly>(
  reads: readonly Read[],
  findAnomaly: (sources: Sources) => Anomaly | null,
  attempts: number,
): SearchResult<Anomaly> | null {
  const open = reads.filter(({ candidates }) => candidates.length > 1);
  const sources = new Map<number, number>();
  for (const { index, candidates } of reads) {
    if (candidates.length === 1) sources.set(index, candidates[0] ?? INITIAL);
  }
  const choices: { readonly index: number; readonly untried: number[] }[] = [];
  for (let attempt = 1; attempt <= attempts; attempt++) {
    const anomaly = findAnomaly(sources);
    if (anomaly === null) {
      const next = open[choices.length];
      if (!next) return { sources };
      choices.push({ index: next.index, untried: rankCandidates(next) });
    } else {
      const isOneChoice = choices.length > 0;
      while (choices.at(-1)?.untried.length === 0) sources.delete(choices.pop()?.index ?? 0);
      if (choices.length === 0) return { anomaly, isOneChoice };
    }
    const choice = choices.at(-1);
    if (choice) sources.set(choice.index, choice.untried.pop() ?? INITIAL);
  }
  return null;
}

export function toReadsFrom(order: CausalOrder, sources: Sources): ReadsFrom {
  const pairs = [...sources].map(
    ([read, write]) => [order.get(read), write === INITIAL ? null : order.get(write)] as const,
  );
  return new Map(pairs);
}

/** The inverse of `toReadsFrom`. */
export function toSources({ operations }: CausalOrder, readsFrom: ReadsFrom): Sources {
  const indexes = new Map(operations.map((operation, index) => [operation, index]));
  const find = (one: HistoryOperation | null): number => (one && indexes.get(one)) ?? INITIAL;
  return new Map([...readsFrom].map(([read, write]) => [find(read), find(write)]));
}

/** Puts the likeliest source last: the latest write that was invoked before the read. */
function rankCandidates({ index, candidates }: Read): number[] {
  const later = candidates.filter((write) => write > index);
  return [...later.toReversed(), ...candidates.filter((write) => write < index)];
}
