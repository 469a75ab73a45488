/** Valid orders, which show why a history satisfies a consistency model. */
import type { CausalDefinitions } from './definitions.ts';
import { describeCall, formatClient, type CandidateOrder } from '../linearizability/explain.ts';
import type { HistoryOperation } from '../histories/history.ts';
import type { AnyModel } from '../models/all.ts';

/** Causal consistency has no common order, but one for each process, or only for each read. */
export interface ValidOrder {
  /** The results that it explains: all, those of one process, or that of its last operation. */
  readonly explains: 'all' | 'process' | 'read';
  /** Absent if it explains all results. */
  readonly process?: string;
  readonly operations: readonly HistoryOperation[];
}

export interface Proof {
  readonly orders: readonly ValidOrder[];
  /** Only for causal consistency: whether the history satisfies each textbook definition. */
  readonly definitions?: { readonly [Name in keyof CausalDefinitions]: 'yes' | 'no' | 'unknown' };
  /** Says that another definition of the model rejects the history, or may reject it. */
  readonly remark?: string;
}

/** Returns the order as the diagram takes it, with a title unless it explains all results. */
export function toCandidate(model: AnyModel, valid: ValidOrder): CandidateOrder {
  const { explains, process = '', operations: order } = valid;
  const read = explains === 'read' ? order.at(-1) : undefined;
  const subject = read ? describeCall(model, read) : `the reads of ${formatClient(process)}`;
  const title = `An order that explains ${subject}`;
  return { order, stuck: null, ...(explains !== 'all' && { title }) };
}
