/**
 * Descriptions of operations, and evidence for orders of them, used in verdicts about histories.
 */
import type { Json } from '../base/json.ts';
import type { Judgement } from './claim.ts';
import type { OrderShown, PlacedOperation } from './evidence.ts';
import type { HistoryOperation } from './history.ts';
import type { AnyModel } from './models/all.ts';
import type { OperationModel } from './models/model.ts';
import { inOrder } from './stated.ts';

/**
 * Describes an operation in the past tense: "B read 1", "B's put of sedan failed
 * (alias_already_exists)", "A's get found nothing (alias_not_found)".
 */
export function pastWords(model: AnyModel, operation: HistoryOperation): string {
  const { name, outcome, error } = operation;
  const node = formatClient(operation.node);
  const { past, object, refusals = [] } = wordsOf(model, name);
  const isSilent = saysNothing(model, operation);
  const noun = nounOf(model, operation);
  if (outcome === 'fail') {
    if (isSilent && refusals.includes(error)) return `${node}'s ${noun} found nothing (${error})`;
    return `${node}'s ${noun} failed (${error})`;
  }
  const what = isSilent ? `${node} called ${name}` : `${node} ${past} ${object(operation)}`;
  return outcome === 'info' ? `${what} (outcome unknown)` : what;
}

/** Describes the operation: "A's write of 2". */
export function ownerWords(model: AnyModel, operation: HistoryOperation): string {
  return `${formatClient(operation.node)}'s ${nounWords(model, operation)}`;
}

/** Describes an operation as a noun: "write of 2", "put of sedan (alias_already_exists)". */
export function nounWords(model: AnyModel, operation: HistoryOperation): string {
  const { outcome, error } = operation;
  const ending = outcome === 'info' ? ' (outcome unknown)' : error === '' ? '' : ` (${error})`;
  return `${nounOf(model, operation)}${ending}`;
}

/** History files often identify clients by number, which would read like a value. */
function formatClient(node: string): string {
  return /^\d+$/.test(node) ? `process ${node}` : node;
}

function nounOf(model: AnyModel, operation: HistoryOperation): string {
  const { noun = operation.name, object, hasParentheses } = wordsOf(model, operation.name);
  if (saysNothing(model, operation)) return noun;
  return hasParentheses ? `${noun}(${object(operation)})` : `${noun} of ${object(operation)}`;
}

/** True if the operation is described by its result, but failed or has an unknown outcome. */
function saysNothing(model: AnyModel, { name, outcome }: HistoryOperation): boolean {
  const { takes, isNamedByAnswer } = wordsOf(model, name);
  return outcome !== 'ok' && (isNamedByAnswer ?? Object.keys(takes).length === 0);
}

function wordsOf({ operations }: AnyModel, name: string): OperationModel {
  return operations[name] ?? { takes: {}, past: `did ${name} with`, object: () => 'it' };
}

/** Describes an object's state: "car holds sedan", or "the register holds 1" if it has no key. */
export function stateWords({ name, noun = name }: AnyModel, key: string, words: string): string {
  return `${key === '' ? `the ${noun}` : key} ${words}`;
}

/** Maximum length of a drawn order. Longer orders are unreadable. */
const MOST_DRAWN = 5000;

/** Maximum number of operations that a witness highlights in the diagram. */
export const MOST_LIT = 12;

/** Returns the initial state of the object with this key. */
export type InitialOf = (key: string) => Json;

export interface ShownOrder {
  readonly order: readonly HistoryOperation[];
  /** The operation that cannot come next, and a description of its object's state. */
  readonly stuck: { readonly operation: HistoryOperation; readonly because: string } | null;
  /** True if the store executed the operations in exactly this order. */
  readonly isActual?: boolean;
}

/** Builds evidence by replaying each order that is short enough to draw. */
export function evidenceOf(
  model: AnyModel,
  key: string,
  orders: readonly ShownOrder[],
  initialOf: InitialOf,
): Pick<Judgement, 'evidence'> {
  const short = orders.filter(({ order }) => order.length <= MOST_DRAWN);
  if (short.length === 0) return {};
  const shown = short.map((each) => pathOf(model, each, initialOf));
  return { evidence: { kind: 'orders', key, orders: shown } };
}

function pathOf(
  model: AnyModel,
  { order, stuck, isActual }: ShownOrder,
  initialOf: InitialOf,
): OrderShown {
  const states = new Map<string, Json>();
  const steps = order.map((operation): PlacedOperation => {
    const { key, begun, point } = operation;
    const before = states.has(key) ? (states.get(key) ?? null) : initialOf(key);
    const after = model.apply(before, operation)?.state ?? before;
    states.set(key, after);
    const leaves = stateWords(model, key, model.words(after));
    const placed = { begun, words: ownerWords(model, operation), leaves };
    return isActual ? { ...placed, point } : placed;
  });
  if (stuck === null) return { steps, stuck };
  const { operation, because } = stuck;
  const words = ownerWords(model, operation);
  return { steps, stuck: { begun: operation.begun, words, because } };
}

/** Returns the index of each operation's end, or of its start if it never ended, in order. */
export function witnessOf(operations: readonly HistoryOperation[]): number[] {
  const events = operations.map(({ begun, ended }) => (Number.isFinite(ended) ? ended : begun));
  return inOrder(events);
}
