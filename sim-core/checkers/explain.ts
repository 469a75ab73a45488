/** Operations and orders of them in words and as pictures, for verdicts about histories. */
import type { Json } from '../base/json.ts';
import type { Judgement } from './claim.ts';
import type { OrderShown, PlacedOperation } from './evidence.ts';
import type { HistoryOperation } from './history.ts';
import type { AnyModel } from './models/all.ts';
import type { OperationModel } from './models/model.ts';
import { inOrder } from './stated.ts';

/**
 * "B read 1", "B was refused a put of sedan (alias_already_exists)", "A's get found nothing
 * (alias_not_found)".
 */
export function pastWords(model: AnyModel, operation: HistoryOperation): string {
  const { node, name, outcome, error } = operation;
  const { past, object, refusals = [] } = wordsOf(model, name);
  const isSilent = saysNothing(model, operation);
  const noun = nounOf(model, operation);
  if (outcome === 'fail') {
    if (isSilent && refusals.includes(error)) return `${node}'s ${noun} found nothing (${error})`;
    return `${node} was refused ${withArticle(noun)} (${error})`;
  }
  const what = isSilent ? `${node} called ${name}` : `${node} ${past} ${object(operation)}`;
  return outcome === 'info' ? `${what} (outcome unknown)` : what;
}

/** "A's write of 2". */
export function ownerWords(model: AnyModel, operation: HistoryOperation): string {
  return `${operation.node}'s ${nounWords(model, operation)}`;
}

/** "write of 2", "put of sedan (alias_already_exists)". */
export function nounWords(model: AnyModel, operation: HistoryOperation): string {
  const { outcome, error } = operation;
  const ending = outcome === 'info' ? ' (outcome unknown)' : error === '' ? '' : ` (${error})`;
  return `${nounOf(model, operation)}${ending}`;
}

function withArticle(noun: string): string {
  return `${/^[aeiou]/.test(noun) ? 'an' : 'a'} ${noun}`;
}

function nounOf(model: AnyModel, operation: HistoryOperation): string {
  const { noun = operation.name, object } = wordsOf(model, operation.name);
  return saysNothing(model, operation) ? noun : `${noun} of ${object(operation)}`;
}

/** It is named by what it returned, and that was refused or is unknown. */
function saysNothing(model: AnyModel, { name, outcome }: HistoryOperation): boolean {
  const { takes, isNamedByAnswer } = wordsOf(model, name);
  return outcome !== 'ok' && (isNamedByAnswer ?? Object.keys(takes).length === 0);
}

function wordsOf({ operations }: AnyModel, name: string): OperationModel {
  return operations[name] ?? { takes: {}, past: `did ${name} with`, object: () => 'it' };
}

/** "car holds sedan": an object and what can be said of it; "it" where a history has only one. */
export function stateWords(key: string, words: string): string {
  return `${key === '' ? 'it' : key} ${words}`;
}

/** Orders up to this length are drawn: longer ones cannot be read. */
const MOST_DRAWN = 5000;

/** Operations of an argument that are lit on the picture. */
export const MOST_LIT = 12;

/** What objects hold first, by key. */
export type InitialOf = (key: string) => Json;

export interface ShownOrder {
  readonly order: readonly HistoryOperation[];
  /** What cannot come next, and what can be said of its object then. */
  readonly stuck: { readonly operation: HistoryOperation; readonly because: string } | null;
  /** Whether the store carried them out in this very order. */
  readonly isOwn?: boolean;
}

/** Orders as they are drawn: those that are not too long, carried out once more. */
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
  { order, stuck, isOwn }: ShownOrder,
  initialOf: InitialOf,
): OrderShown {
  const states = new Map<string, Json>();
  const steps = order.map((operation): PlacedOperation => {
    const { key, begun, point } = operation;
    const before = states.has(key) ? (states.get(key) ?? null) : initialOf(key);
    const after = model.apply(before, operation)?.state ?? before;
    states.set(key, after);
    const leaves = stateWords(key, model.words(after));
    const placed = { begun, words: ownerWords(model, operation), leaves };
    return isOwn ? { ...placed, point } : placed;
  });
  if (stuck === null) return { steps, stuck };
  const { operation, because } = stuck;
  const words = ownerWords(model, operation);
  return { steps, stuck: { begun: operation.begun, words, because } };
}

/** Where operations ended, or began if they did not: events, in order. */
export function witnessOf(operations: readonly HistoryOperation[]): number[] {
  const events = operations.map(({ begun, ended }) => (Number.isFinite(ended) ? ended : begun));
  return inOrder(events);
}
