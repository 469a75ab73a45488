/**
 * Descriptions of operations, and evidence for orders of them, used in verdicts about histories.
 */
import type { Json } from '../../base/json.ts';
import { findMeaning } from '../../trace/words/errors.ts';
import type { Judgement } from '../claims/claim.ts';
import type { EvidenceOrder, PlacedOperation } from '../claims/evidence.ts';
import type { HistoryOperation } from '../histories/history.ts';
import type { AnyModel } from '../models/all.ts';
import { formatValue } from '../models/format-value.ts';
import type { OperationModel } from '../models/model.ts';
import { toWitness } from '../claims/stated.ts';

/**
 * Describes an operation in the past tense: "B read 1", "B's put of sedan failed
 * (alias_already_exists: key exists)", "A's get found nothing (alias_not_found)".
 */
export function describePast(model: AnyModel, operation: HistoryOperation): string {
  const { name, outcome, error } = operation;
  const node = formatClient(operation.node);
  const { past, object, refusals = [] } = getOperationModel(model, name);
  const hasNoResult = lacksResult(model, operation);
  const noun = formatNoun(model, operation);
  if (outcome === 'fail') {
    if (hasNoResult && refusals.includes(error))
      return `${node}'s ${noun} found nothing (${error})`;
    return `${node}'s ${noun} failed${formatError(model, operation)}`;
  }
  const description = hasNoResult
    ? `${node} called ${name}`
    : `${node} ${past} ${object(operation)}`;
  return outcome === 'info' ? `${description} (outcome unknown)` : description;
}

/** Describes the operation: "A's write of 2". */
export function describeWithClient(model: AnyModel, operation: HistoryOperation): string {
  return `${formatClient(operation.node)}'s ${describeOperation(model, operation)}`;
}

/** Describes the operation and names its key, if it has one: "A's write of 2 at x". */
export function describeCall(model: AnyModel, operation: HistoryOperation): string {
  return `${describeWithClient(model, operation)}${describeKey(operation)}`;
}

export function describeKey({ key }: HistoryOperation): string {
  return key === '' ? '' : ` at ${key}`;
}

/** Describes an operation as a noun: "write of 2", "put of sedan (outcome unknown)". */
export function describeOperation(model: AnyModel, operation: HistoryOperation): string {
  const ending =
    operation.outcome === 'info' ? ' (outcome unknown)' : formatError(model, operation);
  return `${formatNoun(model, operation)}${ending}`;
}

/** Explains only the model's own errors. In another history, a name may mean something else. */
function formatError(model: AnyModel, { name, error }: HistoryOperation): string {
  if (error === '') return '';
  const { refusals = [] } = getOperationModel(model, name);
  const meaning = refusals.includes(error) ? findMeaning(error) : undefined;
  return meaning === undefined ? ` (${error})` : ` (${error}: ${meaning})`;
}

/** Prefixes a numeric client name with "process", because a bare number would read like a value. */
export function formatClient(node: string): string {
  return /^\d+$/.test(node) ? `process ${node}` : node;
}

function formatNoun(model: AnyModel, operation: HistoryOperation): string {
  const {
    noun = operation.name,
    object,
    hasParentheses,
  } = getOperationModel(model, operation.name);
  if (lacksResult(model, operation)) return noun;
  return hasParentheses ? `${noun}(${object(operation)})` : `${noun} of ${object(operation)}`;
}

/** True if the operation is described by its result, but failed or has an unknown outcome. */
function lacksResult(model: AnyModel, { name, outcome }: HistoryOperation): boolean {
  const { takes, isNamedByAnswer } = getOperationModel(model, name);
  return outcome !== 'ok' && (isNamedByAnswer ?? Object.keys(takes).length === 0);
}

function getOperationModel({ operations }: AnyModel, name: string): OperationModel {
  return operations[name] ?? { takes: {}, past: `did ${name} with`, object: () => 'it' };
}

/** Describes an object's state: "car holds sedan", or "the register holds 1" if it has no key. */
export function describeState(model: AnyModel, key: string, text: string): string {
  return `${nameObject(model, key)} ${text}`;
}

/** Names an object: "car", "key 2", or "the register" if it has no key. */
export function nameObject({ name, noun = name, keyNoun }: AnyModel, key: string): string {
  if (key === '') return `the ${noun}`;
  return keyNoun === undefined ? key : `${keyNoun} ${formatValue(key)}`;
}

/** Maximum length of a drawn order. Longer orders are unreadable. */
const MAX_DRAWN = 5000;

/** Maximum number of operations that a witness highlights in the diagram. */
export const MAX_HIGHLIGHTED = 12;

/** Returns the initial state of the object with this key. */
export type InitialStateLookup = (key: string) => Json;

export interface CandidateOrder extends Pick<EvidenceOrder, 'title'> {
  readonly order: readonly HistoryOperation[];
  /** The operation that cannot come next, and a description of its object's state. */
  readonly stuck: { readonly operation: HistoryOperation; readonly because: string } | null;
  /** True if the store executed the operations in exactly this order. */
  readonly isActual?: boolean;
}

/** Builds evidence by replaying each order that is short enough to draw. */
export function buildEvidence(
  model: AnyModel,
  key: string,
  orders: readonly CandidateOrder[],
  getInitial: InitialStateLookup,
): Pick<Judgement, 'evidence'> {
  const short = orders.filter(({ order }) => order.length <= MAX_DRAWN);
  if (short.length === 0) return {};
  const replayed = short.map(({ title, ...each }) => {
    return { ...(title && { title }), ...replayOrder(model, each, getInitial) };
  });
  return { evidence: { kind: 'orders', key, orders: replayed } };
}

function replayOrder(
  model: AnyModel,
  { order, stuck, isActual }: CandidateOrder,
  getInitial: InitialStateLookup,
): EvidenceOrder {
  const states = new Map<string, Json>();
  const steps = order.map((operation): PlacedOperation => {
    const { key, begun, point } = operation;
    const before = states.has(key) ? (states.get(key) ?? null) : getInitial(key);
    const after = model.apply(before, operation)?.state ?? before;
    states.set(key, after);
    const leaves = describeState(model, key, model.words(after));
    const placed = { begun, words: describeWithClient(model, operation), leaves };
    return isActual ? { ...placed, point } : placed;
  });
  if (stuck === null) return { steps, stuck };
  const { operation, because } = stuck;
  const text = describeWithClient(model, operation);
  return { steps, stuck: { begun: operation.begun, words: text, because } };
}

/** Returns the index of each operation's end, or of its start if it never ended, in order. */
export function buildWitness(operations: readonly HistoryOperation[]): number[] {
  const events = operations.map(({ begun, ended }) => (Number.isFinite(ended) ? ended : begun));
  return toWitness(events);
}
