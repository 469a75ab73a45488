/** The valid orders of a small history, as `judge` reports them and as the diagram draws them. */
import { getChecker, isCausal } from '../../../checkers/consistency.ts';
import { describeCall, describeWithClient } from '../../../checkers/linearizability/explain.ts';
import type { HistoryOperation } from '../../../checkers/histories/history.ts';
import { withQuotedStrings } from '../../../checkers/models/format-value.ts';
import type { Proof, ValidOrder } from '../../../checkers/causal/valid-order.ts';
import type { HistoryFile } from '../../exchange/history-file.ts';
import type { ImportOptions } from '../source.ts';

export interface ReportedProof extends Omit<Proof, 'orders'> {
  /** Only for a small, valid history of objects. */
  readonly orders?: readonly ReportedOrder[];
}

export interface ReportedOrder extends Omit<ValidOrder, 'operations'> {
  readonly steps: readonly ReportedStep[];
}

interface ReportedStep {
  readonly process: string;
  /** The invocation: its index in Lightcone's format, and its line in any other. */
  readonly event?: number;
  readonly line?: number;
  /** "A's write of 2", with its key if the history has several. */
  readonly text: string;
}

/** A proof repeats the check, and causal consistency has many orders. Both count operations. */
const MAX_PROVED = 500;
const MAX_REPORTED = 30;

/** Returns no orders for a large history. The history must satisfy the consistency model. */
export function prove(file: HistoryFile, { consistency, budget }: ImportOptions): Proof {
  const { operations, initial } = file;
  if (operations.length > MAX_PROVED) return { orders: [] };
  const model = withQuotedStrings(file.model, operations, initial);
  const proof = getChecker(consistency).prove(model, operations, { initial, budget });
  return { ...proof, orders: proof.orders.filter((order) => order.operations.length > 0) };
}

export function reportProof(file: HistoryFile, options: ImportOptions): ReportedProof {
  const isSmall = file.operations.length <= MAX_REPORTED;
  // Only causal consistency has several definitions.
  if (!isSmall && !isCausal(options.consistency)) return {};
  const { orders, ...others } = prove(file, options);
  return { ...(isSmall && orders.length > 0 && { orders: reportOrders(file, orders) }), ...others };
}

function reportOrders(file: HistoryFile, orders: readonly ValidOrder[]): ReportedOrder[] {
  const { operations: all, initial, origin } = file;
  const model = withQuotedStrings(file.model, all, initial);
  const describe = new Set(all.map(({ key }) => key)).size > 1 ? describeCall : describeWithClient;
  const toStep = (one: HistoryOperation): ReportedStep => ({
    process: one.node,
    ...(origin ? { line: origin.lineOf(one.begun) } : { event: one.begun }),
    text: describe(model, one),
  });
  return orders.map(({ operations, ...scope }) => ({ ...scope, steps: operations.map(toStep) }));
}
