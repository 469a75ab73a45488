/** The choice of a model and an initial value for a Jepsen history, and the checker's input. */
import { shorten } from '../../../conventions/packed.ts';
import type { Fields } from '../../../base/text/fields.ts';
import type { Json } from '../../../base/json.ts';
import { quoted } from '../../../base/text/quoted.ts';
import { err, ok, withLine, type Result } from '../../../base/result.ts';
import type { HistoryOperation } from '../../../checkers/histories/history.ts';
import { groupBy } from '../../../checkers/linearizability/linearizability-parts.ts';
import { MODELS, type AnyModel } from '../../../checkers/models/all.ts';
import { toIdentity, hasKind, isEqualJson, isList } from '../../../checkers/models/model.ts';
import { findStateError, isMiss } from '../../exchange/history-warnings.ts';
import type { ImportOptions } from '../source.ts';
import type { History, Operation } from './history.ts';
import { format } from './labels.ts';
import { hasResult, isPair } from './operations.ts';

/** The models that are checked unasked. Counters and sets are rarely linearizable. */
const AUTOMATIC = ['key-value', 'cas-register', 'mutex', 'queue'];

const REGISTER_NAMES = new Map(Object.entries({ get: 'read', put: 'write' }));

/** Returns the models that have every operation, with its argument and result. */
export function listModels({ operations }: History): AnyModel[] {
  return MODELS.filter((model) => isFitting(model, operations));
}

function isFitting(model: AnyModel, operations: readonly Operation[]): boolean {
  return operations.length > 0 && operations.every((one) => toArguments(model, one) !== null);
}

export function chooseModel({ operations }: History): AnyModel | null {
  const candidates = AUTOMATIC.flatMap((name) => MODELS.filter((one) => one.name === name));
  const model = candidates.find((one) => isFitting(one, operations));
  if (!model) return null;
  const isWrite = (one: Operation): boolean => !model.operations[toName(model, one)]?.reads;
  // Reads alone fit any object.
  if (!operations.some(isWrite)) return null;
  if (model.noun !== 'register') return model;
  const writes = operations.filter(isWrite);
  // A write that returns another list has a version in its value.
  const isVersioned = writes.some((w) => hasResult(w) && isList(w.value));
  // In tests such as `causal-reverse`, a read lists the effects of many writes.
  const readsMany =
    !writes.some(({ name, input }) => name !== 'cas' && isCollection(input)) &&
    operations.some((one) => toName(model, one) === 'read' && isCollection(one.value));
  return isVersioned || readsMany || readsParts(operations) ? null : model;
}

/** True if writes are lists or maps that no read returns, as when each sets a part of an object. */
function readsParts(operations: readonly Operation[]): boolean {
  const written = operations.filter(({ name, input }) => name !== 'cas' && isCollection(input));
  if (written.length === 0) return false;
  const values = new Set(operations.map((one) => toIdentity(getWritten(one))));
  const reads = operations.filter((one) => one.input === null && one.value !== null);
  return reads.length > 0 && !reads.some(({ value }) => values.has(toIdentity(value)));
}

function getWritten({ name, input }: Operation): Json {
  return name === 'cas' && isPair(input) ? input[1] : input;
}

function isCollection(value: Json): boolean {
  return typeof value === 'object' && value !== null;
}

export interface CheckerInput {
  /** Their `node` is the process's name. */
  readonly operations: readonly HistoryOperation[];
  /** The successful reads of nil. */
  readonly nilReads: readonly Operation[];
}

/**
 * A `:fail` did not happen, and its error means nothing unless the user assumes `state-errors`. A
 * successful read of nil means empty, and so does Maelstrom's error for a missing key. In Knossos,
 * and without `nilMeansEmpty`, it says nothing.
 */
export function toCheckerInput(
  { operations, lineOf }: History,
  model: AnyModel,
  { nilMeansEmpty = true, assume = [] }: ImportOptions,
): Result<CheckerInput> {
  const hasErrors = assume.includes('state-errors');
  const checked: HistoryOperation[] = [];
  const unknowns = new Map<string, number>();
  const nilReads: Operation[] = [];
  for (const operation of operations) {
    const { process: node, key, begun } = operation;
    const isEmpty = isReadOfMissingKey(operation) || (hasErrors && isMiss(model, operation));
    const outcome = isEmpty ? 'ok' : operation.outcome;
    const args = toArguments(model, operation);
    if (!args) return err(withLine(lineOf(begun), describeMisfit(model, operation)));
    const name = toName(model, operation);
    const process = unknowns.size === 0 ? 0 : (unknowns.get(node) ?? 0);
    if (outcome === 'info') unknowns.set(node, process + 1);
    const ended = outcome === 'info' ? Infinity : operation.ended;
    const hasQuery = isQuery(model, name);
    const value = hasQuery ? operation.value : null;
    const one = {
      node,
      process,
      name,
      key,
      args,
      request: '',
      begun,
      ended,
      outcome,
      value,
      error: (hasErrors && findStateError(model, operation)) || '',
      point: -1,
    };
    if (outcome === 'ok' && value === null && hasQuery) {
      nilReads.push(operation);
      if (!nilMeansEmpty) continue;
      Object.assign(
        one,
        name === 'dequeue' ? EMPTY_QUEUE : { value: name === 'contains' ? false : model.initial },
      );
    }
    checked.push(one);
  }
  return ok({ operations: checked, nilReads });
}

/** Older versions of Maelstrom log the error's code in place of its name. */
export function isReadOfMissingKey({ name, outcome, error }: Operation): boolean {
  return name === 'read' && outcome === 'fail' && ['key-does-not-exist', '20'].includes(error);
}

const EMPTY_QUEUE = { outcome: 'fail', error: 'empty' };

/**
 * Registers start as nil in most tests, and as 0 in some. Returns an operation that observes 0
 * before any write can explain it, provided that no operation observes nil.
 */
export function findInitialZero({ operations }: History, model: AnyModel): Operation | null {
  if (model.noun !== 'register') return null;
  if (operations.some((one) => getObserved(one) === null)) return null;
  for (const onKey of groupBy(operations, ({ key }) => key).values()) {
    const first = onKey.find((one) => getObserved(one) === 0);
    const isExplainedBy = (other: Operation): boolean => {
      if (!first || other === first || toName(model, other) === 'read') return false;
      if (other.outcome === 'ok' && other.ended < first.begun) return true;
      return other.outcome !== 'fail' && getWritten(other) === 0 && other.begun < first.ended;
    };
    if (first && !onKey.some(isExplainedBy)) return first;
  }
  return null;
}

/** Returns the state that a successful operation shows, if it shows one. */
function getObserved(one: Operation): Json | undefined {
  if (one.outcome !== 'ok') return undefined;
  if (one.name === 'cas' && isPair(one.input)) return one.input[0];
  return one.name === 'read' || one.name === 'get' ? one.value : undefined;
}

/**
 * Returns, for each key, the first operation that observes a value which no call writes, before any
 * update has succeeded. Returns none if some operation observes an empty object.
 */
export function findUnwritten({ operations }: History, model: AnyModel): Map<Operation, Json> {
  const found = new Map<Operation, Json>();
  const isEmpty = (value: Json | undefined): boolean =>
    value === null || (value !== undefined && isEqualJson(value, model.initial));
  if (operations.some((one) => isEmpty(getObserved(one)))) return found;
  for (const onKey of groupBy(operations, ({ key }) => key).values()) {
    const first = onKey.find((one) => getObserved(one) !== undefined);
    const value = first && getObserved(first);
    if (!first || value === undefined || !model.holds(value)) continue;
    const isExplainedBy = (other: Operation): boolean => {
      if (other === first || other.input === null) return false;
      const isEarlier = other.outcome === 'ok' && other.ended < first.begun;
      return isEarlier || isEqualJson(getWritten(other), value);
    };
    if (!onKey.some(isExplainedBy)) found.set(first, value);
  }
  return found;
}

function toName(model: AnyModel, { name }: Operation): string {
  return (model.noun === 'register' && REGISTER_NAMES.get(name)) || name;
}

/** True if the completion's value is a result. Jepsen's `add` only repeats its argument. */
function isQuery(model: AnyModel, name: string): boolean {
  return name !== 'add' && model.operations[name]?.returns !== undefined;
}

/** Returns null if the operation does not fit the model. */
function toArguments(model: AnyModel, operation: Operation): Fields | null {
  const name = toName(model, operation);
  if (model.name === 'entry-store' || !Object.hasOwn(model.operations, name)) return null;
  const { takes, returns = 'anything' } = model.operations[name]!;
  const { input, value } = operation;
  if (value !== null && name !== 'add' && !hasKind(returns, value)) return null;
  if (name === 'cas') return isPair(input) ? { from: input[0], to: input[1] } : null;
  // Most calls have this argument, and an object with a computed name is slow to build.
  if (takes['value']) return hasKind(takes['value'], input) ? { value: input } : null;
  for (const field in takes) {
    if (!field.endsWith('?')) return hasKind(takes[field]!, input) ? { [field]: input } : null;
  }
  return NO_ARGUMENTS;
}

const NO_ARGUMENTS: Fields = {};

function describeMisfit(model: AnyModel, operation: Operation): string {
  const { name, input, value } = operation;
  const problem = Object.hasOwn(model.operations, toName(model, operation))
    ? `does not allow this ${name} of ${shorten(format(input ?? value), 40)}`
    : `has no operation ${quoted(name)}`;
  return `the model ${model.name} ${problem}. Choose another model.`;
}
