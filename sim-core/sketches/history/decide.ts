/** The checkers' verdicts on a sketched history, with calls in place of operations. */
import { getItem } from '../../base/checked.ts';
import { decideCausalDefinitions } from '../../checkers/causal/definitions.ts';
import type { CausalDefinitions, CausalRefutation } from '../../checkers/causal/definitions.ts';
import { describeState } from '../../checkers/linearizability/explain.ts';
import type { HistoryOperation } from '../../checkers/histories/history.ts';
import {
  checkLinearizability,
  mergeKeyOrders,
} from '../../checkers/linearizability/linearizability.ts';
import { checkSequential } from '../../checkers/sequential/sequential.ts';
import type { HistoryFile } from '../../formats/exchange/history-file.ts';
import type { Anomaly } from './anomalies.ts';
import type { Consistency, HistoryEvidence } from '../notation/history.ts';

export type Verdict =
  | { readonly answer: 'yes'; readonly proof: Extract<HistoryEvidence, { on: 'order' | 'views' }> }
  | { readonly answer: 'no'; readonly refutation: DeadEnd | CausalViolation }
  | { readonly answer: 'unknown' };

export interface DeadEnd {
  /** The model whose orders were searched. It may be weaker than the one that is refuted. */
  readonly searched: 'linearizable' | 'sequential';
  readonly order: readonly number[];
  /** The calls that could come next but for their results. */
  readonly next: readonly number[];
  /** The state after the order, in words. */
  readonly state: string;
}

export interface CausalViolation {
  readonly anomaly: Anomaly;
  /** True if values repeat, and the anomaly assumes one choice of the writes that were read. */
  readonly isOneChoice: boolean;
}

/**
 * The steps for a history without blanks. The page solves a sketch after each keystroke, so each
 * check gets 10 to 30 ms. The checkers' steps differ in cost.
 */
const BUDGETS = { linearizable: 200_000, sequential: 400_000, causal: 20_000 };

const UNKNOWN = { answer: 'unknown' } as const;

/** @param share the part of the budget that this check may use */
export function decideLinearizable(file: HistoryFile, share: number): Verdict {
  const { model, operations } = file;
  const found = checkLinearizability(model, operations, toOptions(file, 'linearizable', share));
  if (found.answer === 'unknown') return UNKNOWN;
  if (found.answer === 'linearizable') return toValid(file, mergeKeyOrders(found.keys));
  const { order = [], state = '' } = found.longest[0] ?? {};
  const refutation: DeadEnd = {
    searched: 'linearizable',
    order: toCalls(file, order),
    next: toCalls(file, [found.culprit]),
    state: state && describeState(model, found.key, state),
  };
  return { answer: 'no', refutation };
}

export function decideSequential(file: HistoryFile, share: number): Verdict {
  const found = checkSequential(file.model, file.operations, toOptions(file, 'sequential', share));
  if (found.answer === 'unknown') return UNKNOWN;
  if (found.answer === 'sequentially consistent') return toValid(file, found.order);
  const { order, next, state } = getItem(found.longest, 0);
  const refutation: DeadEnd = {
    searched: 'sequential',
    order: toCalls(file, order),
    next: toCalls(file, next),
    state,
  };
  return { answer: 'no', refutation };
}

export function decideCausal(file: HistoryFile, share: number): CausalDefinitions {
  return decideCausalDefinitions(file.model, file.operations, toOptions(file, 'causal', share));
}

/** The usual textbook definition of causal consistency is causal memory. */
export function toCausalVerdict(file: HistoryFile, { memory }: CausalDefinitions): Verdict {
  if (memory.answer === 'unknown') return UNKNOWN;
  if (memory.answer === 'no') return { answer: 'no', refutation: toViolation(file, memory) };
  const views = [...memory.orders].flatMap(([node, order]) => {
    const read = order.find((one) => one.node === node && one.name === 'read');
    return read ? [{ process: read.process, order: toCalls(file, order) }] : [];
  });
  views.sort((a, b) => a.process - b.process);
  return { answer: 'yes', proof: { on: 'views', views } };
}

export function toViolation(file: HistoryFile, refutation: CausalRefutation): CausalViolation {
  return { anomaly: toAnomaly(file, refutation.anomaly), isOneChoice: refutation.isOneChoice };
}

function toAnomaly(file: HistoryFile, anomaly: CausalRefutation['anomaly']): Anomaly {
  const find = (operation: HistoryOperation): number => toCall(file, operation);
  if (anomaly.kind === 'unwritten value') return { kind: anomaly.kind, read: find(anomaly.read) };
  if (anomaly.kind === 'cycle') return { kind: 'cycle', cycle: anomaly.cycle.map(find) };
  if (anomaly.kind === 'stale read') {
    const { kind, read, source, overwrite } = anomaly;
    return { kind, read: find(read), source: source && find(source), overwrite: find(overwrite) };
  }
  const cycle = anomaly.cycle.map(({ first, second, read }) => {
    return { first: find(first), second: find(second), read: read && find(read) };
  });
  return { kind: 'conflict', client: anomaly.client, cycle };
}

function toOptions({ initial }: HistoryFile, consistency: Consistency, share: number) {
  return { initial, budget: Math.ceil(BUDGETS[consistency] * share) };
}

function toValid(file: HistoryFile, order: readonly HistoryOperation[]): Verdict {
  return { answer: 'yes', proof: { on: 'order', order: toCalls(file, order) } };
}

function toCalls(file: HistoryFile, operations: readonly HistoryOperation[]): number[] {
  return operations.map((operation) => toCall(file, operation));
}

/** A checker may return a copy of an operation. */
function toCall({ operations }: HistoryFile, { begun }: HistoryOperation): number {
  return operations.findIndex((operation) => operation.begun === begun);
}
