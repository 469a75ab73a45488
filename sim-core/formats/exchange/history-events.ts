/**
 * Conversion of a history file's events to operations. As in Jepsen, a process has at most one
 * operation in flight. An operation with an unknown outcome (`info`) stays open forever, and its
 * client continues as a new process.
 */
import { canonical, type Json } from '../../base/json.ts';
import { suggest } from '../../base/text/nearest.ts';
import { quoted } from '../../base/text/quoted.ts';
import { ok, type Result } from '../../base/result.ts';
import type { HistoryOperation } from '../../checkers/histories/history.ts';
import type { AnyModel } from '../../checkers/models/all.ts';
import {
  hasKind,
  isEqualJson,
  type OperationModel,
  type ValueKind,
} from '../../checkers/models/model.ts';
import {
  getOwn,
  coerceInteger,
  coerceKeyword,
  isObject,
  checkUnknownFields,
  describeUnknownField,
  findMisspeltField,
  type Fields,
} from '../../base/text/fields.ts';
import { integerToText } from './event-file.ts';
import { describePosition, refuseEvent, type FindLine } from './event-position.ts';
import type { Notices } from './notices.ts';
import { parseTimestamp, TIMESTAMP_DESCRIPTION } from './timestamp.ts';

/**
 * @param lineOf returns an event's line number, for error messages
 * @param notices collects ignored fields
 */
export function collectOperations(
  events: readonly Json[],
  model: AnyModel,
  lineOf: FindLine,
  notices: Notices,
): Result<{ readonly operations: readonly HistoryOperation[]; readonly faults: number }> {
  const collector = new OperationCollector(model, (field, index) => {
    notices.ignore(describePosition(index, lineOf), `an event has no field ${quoted(field)}`);
  });
  let faults = 0;
  for (const [index, event] of events.entries()) {
    if (collector.isNemesisEvent(event)) {
      faults++;
      continue;
    }
    const problem = collector.add(event, index);
    if (problem !== null) return refuseEvent(index, lineOf, problem);
  }
  return ok({ operations: collector.operations, faults });
}

/** An error message without the event's position, or null if the event is valid. */
type Problem = string | null;

const TYPES = ['invoke', 'ok', 'fail', 'info'] as const;
const COMMON_FIELDS = ['process', 'type', 'operation', 'key', 'time'];
const INVOCATION = { of: 'an invocation', fields: [...COMMON_FIELDS, 'args'] };
const COMPLETION = { of: 'a completion', fields: [...COMMON_FIELDS, 'args', 'value', 'error'] };
const SHAPES = { invoke: INVOCATION, ok: COMPLETION, fail: COMPLETION, info: COMPLETION };
const ALL_FIELDS = [...COMMON_FIELDS, 'args', 'value', 'error'];
const NO_ARGS: Fields = {};

class OperationCollector {
  readonly operations: HistoryOperation[] = [];
  private readonly model: AnyModel;
  /**
   * The operation in flight by process, or null between operations. Deleting and reinserting keys
   * would make a large map grow and be rebuilt repeatedly.
   */
  private readonly open = new Map<string, HistoryOperation | null>();
  /** Number of operations with an unknown outcome, by process. */
  private readonly unknown = new Map<string, number>();
  private latest: { readonly ticks: bigint; readonly written: Json } | null = null;

  constructor(
    model: AnyModel,
    private readonly ignore: (field: string, event: number) => void,
  ) {
    this.model = model;
  }

  /**
   * True for a fault, which Jepsen logs under the process `nemesis`. A process of that name that
   * calls the model's operations is an ordinary client.
   */
  isNemesisEvent(event: Json): boolean {
    if (!isObject(event)) return false;
    const { process, type, operation } = event;
    if (typeof process !== 'string' || !/^:?nemesis(?![a-z])/i.test(process)) return false;
    if (coerceKeyword(type, TYPES) !== 'invoke') return !this.open.get(process);
    const names = Object.keys(this.model.operations);
    return !names.some((name) => name === coerceKeyword(operation, names));
  }

  add(written: Json, index: number): Problem {
    if (!isObject(written)) return `an event must be an object, not ${quoted(written)}.`;
    const event = normalizeEvent(written);
    const keyword = coerceKeyword(event['type'], TYPES);
    const type = TYPES.find((one) => one === keyword);
    if (type === undefined) return describeBadType(event['type']);
    const { of, fields } = SHAPES[type];
    const misspelt = findMisspeltField(event, fields, ALL_FIELDS, (field) =>
      this.ignore(field, index),
    );
    if (misspelt !== null) return describeUnknownField(`${of} has no field`, misspelt, fields);
    const process = parseProcess(event['process']);
    if (process === null) return describeBadProcess(event['process']);
    const timeProblem = this.checkTime(event['time']);
    if (timeProblem !== null) return timeProblem;
    return type === 'invoke'
      ? this.begin(process, event, index)
      : this.end(process, type, { event, index });
  }

  private checkTime(written: Json | undefined): Problem {
    if (written === undefined) return null;
    const ticks = parseTimestamp(written)?.ticks;
    if (ticks === undefined)
      return `“time” must be ${TIMESTAMP_DESCRIPTION}, not ${quoted(written)}.`;
    if (this.latest && ticks < this.latest.ticks) {
      return `time runs backwards, from ${String(this.latest.written)} to ${String(written)}.`;
    }
    this.latest = { ticks, written };
    return null;
  }

  private begin(process: string, event: Fields, index: number): Problem {
    const inFlight = this.open.get(process);
    if (inFlight) {
      return (
        `${quoted(process)} still has the ${inFlight.name} of event ${inFlight.begun} in ` +
        'flight.'
      );
    }
    const { key = '', args = NO_ARGS } = event;
    const name = coerceKeyword(event['operation'], Object.keys(this.model.operations));
    if (name === undefined) return '“operation” is missing.';
    if (typeof name !== 'string') return `“operation” must be a string, not ${quoted(name)}.`;
    const operation = Object.hasOwn(this.model.operations, name) && this.model.operations[name];
    if (!operation) return describeUnknownOperation(name, this.model);
    if (typeof key !== 'string') return `“key” must be a string or an integer, not ${quoted(key)}.`;
    if (!isObject(args)) return `“args” must be an object, not ${quoted(args)}.`;
    const read = coerceArguments(operation, omitNullArguments(operation, args));
    const problem = checkArguments(name, operation, read);
    if (problem !== null) return problem;
    const invocation = { node: process, name, key, args: read, begun: index };
    const begun = createOperation(invocation, this.countUnknown(process));
    this.operations.push(begun);
    this.open.set(process, begun);
    return null;
  }

  private end(
    process: string,
    type: CompletionType,
    { event: written, index }: IndexedEvent,
  ): Problem {
    const begun = this.open.get(process);
    if (!begun)
      return `${quoted(process)} has no operation in flight for this “${type}” to complete.`;
    const operation = this.model.operations[begun.name];
    const event = coerceResult(operation, written);
    const problem =
      checkRepeatedFields(begun, event) ??
      checkRepeatedArguments(begun, event, operation) ??
      checkError(type, event['error'] ?? null) ??
      checkValue(begun, type, event, operation);
    if (problem !== null) return problem;
    this.open.set(process, null);
    begun.outcome = type;
    begun.value = event['value'] ?? null;
    begun.error = String(event['error'] ?? '');
    if (type === 'info') this.unknown.set(process, this.countUnknown(process) + 1);
    else begun.ended = index;
    return null;
  }

  private countUnknown(process: string): number {
    return this.unknown.get(process) ?? 0;
  }
}

/** Omits fields that are null, and converts integer keys and error codes to text. */
function normalizeEvent(event: Fields): Fields {
  let normal: Record<string, Json> | null = null;
  for (const field of ALL_FIELDS) {
    const value = event[field];
    if (value === undefined) continue;
    const read = normalizeField(field, value, event);
    if (read === value) continue;
    normal ??= { ...event };
    if (read === undefined) delete normal[field];
    else normal[field] = read;
  }
  return normal ?? event;
}

/** Returns undefined for a field that counts as absent. */
function normalizeField(field: string, value: Json, { type }: Fields): Json | undefined {
  // A completion's null is a result: a read of an empty register returns it.
  if (value === null)
    return field === 'value' && coerceKeyword(type, TYPES) !== 'invoke' ? null : undefined;
  if (field === 'key') return integerToText(value);
  if (field !== 'error') return value;
  if (value === '') return undefined;
  return typeof value === 'object' ? canonical(value) : integerToText(value);
}

/** A null argument counts as absent, unless the operation can take null there. */
function omitNullArguments({ takes }: OperationModel, args: Fields): Fields {
  if (!Object.values(args).includes(null)) return args;
  const isPresent = ([field, value]: readonly [string, Json]): boolean =>
    value !== null || Object.hasOwn(takes, field) || takes[`${field}?`] === 'anything';
  return Object.fromEntries(Object.entries(args).filter(isPresent));
}

/** Coerces arguments to the operation's types: "1" becomes 1 where a number is required. */
function coerceArguments({ takes }: OperationModel, args: Fields): Fields {
  const written = Object.entries(takes).flatMap(([field, kind]) => {
    const fieldName = field.replace(/\?$/, '');
    const value = getOwn(args, fieldName);
    const coerced = value === undefined ? undefined : coerceValue(kind, value);
    return coerced === undefined || coerced === value ? [] : [[fieldName, coerced] as const];
  });
  return written.length === 0 ? args : { ...args, ...Object.fromEntries(written) };
}

/** Coerces a completion's value and error to the model's types and spelling. */
function coerceResult(operation: OperationModel | undefined, event: Fields): Fields {
  const { returns, refusals = [] } = operation ?? {};
  const { value, error } = event;
  const read = returns === undefined || value === undefined ? value : coerceValue(returns, value);
  const refusal = coerceKeyword(error, refusals);
  if (read === value && refusal === error) return event;
  return {
    ...event,
    ...(read === undefined ? {} : { value: read }),
    ...(refusal === undefined ? {} : { error: refusal }),
  };
}

function coerceValue(kind: ValueKind, value: Json): Json {
  if (kind === 'integer' || kind === 'integer or nothing') return coerceInteger(value);
  if (kind !== 'boolean') return value;
  const word = coerceKeyword(value, ['true', 'false']);
  return word === 'true' || word === 'false' ? word === 'true' : value;
}

type CompletionType = Exclude<(typeof TYPES)[number], 'invoke'>;

interface IndexedEvent {
  readonly event: Fields;
  readonly index: number;
}

type Invocation = Pick<HistoryOperation, 'node' | 'name' | 'key' | 'args' | 'begun'>;

function createOperation(invocation: Invocation, process: number): HistoryOperation {
  const { node, name, key, args, begun } = invocation;
  // Fields are copied one by one, because a spread is slow for hundreds of thousands of operations.
  return {
    node,
    process,
    name,
    key,
    args,
    request: '',
    begun,
    ended: Infinity,
    outcome: 'info',
    value: null,
    error: '',
    point: -1,
  };
}

/** Returns the process name, or null if it is invalid. 0 and "0" name the same process. */
function parseProcess(process: Json | undefined): string | null {
  const name = integerToText(process ?? null);
  return typeof name === 'string' && name !== '' ? name : null;
}

function describeBadType(type: Json | undefined): string {
  if (type === undefined) return '“type” is missing.';
  return `“type” must be invoke, ok, fail or info, not ${quoted(type)}.`;
}

function describeBadProcess(process: Json | undefined): string {
  if (process === undefined) return '“process” is missing.';
  return `“process” must be a name or an integer, not ${quoted(process)}.`;
}

function describeUnknownOperation(name: string, model: AnyModel): string {
  const names = Object.keys(model.operations);
  const hint = suggest(name, names);
  return `the model ${model.name} has no operation ${quoted(name)}. ${hint}`;
}

function checkArguments(name: string, { takes }: OperationModel, args: Fields): Problem {
  const names = Object.keys(takes).map((field) => field.replace(/\?$/, ''));
  for (const [field, kind] of Object.entries(takes)) {
    const fieldName = field.replace(/\?$/, '');
    const value = getOwn(args, fieldName);
    if (value === undefined && fieldName === field) return `${name} needs “${field}” in “args”.`;
    if (value === undefined || hasKind(kind, value)) continue;
    return `the “${fieldName}” of ${name} must be ${KIND_NAMES[kind]}, not ${quoted(value)}.`;
  }
  return checkUnknownFields(`${name} has no argument`, args, names);
}

/** A harness with one struct for all events repeats the arguments, or leaves them empty. */
function checkRepeatedArguments(
  begun: HistoryOperation,
  { args }: Fields,
  operation: OperationModel | undefined,
): Problem {
  if (args === undefined || operation === undefined) return null;
  if (!isObject(args)) return `“args” must be an object, not ${quoted(args)}.`;
  const repeated = Object.entries(coerceArguments(operation, omitNullArguments(operation, args)));
  if (repeated.every(([name, value]) => isEqualJson(value, begun.args[name] ?? null))) return null;
  return `it completes event ${begun.begun}, which has different “args”.`;
}

function checkRepeatedFields({ name, key, begun }: HistoryOperation, event: Fields): Problem {
  for (const [field, was] of Object.entries({ operation: name, key })) {
    const is = field === 'operation' ? coerceKeyword(event[field], [name]) : event[field];
    if (is === undefined || is === was) continue;
    return `it completes event ${begun}, whose ${field} is ${quoted(was)}, not ${quoted(is)}.`;
  }
  return null;
}

function checkError(type: CompletionType, error: Json): Problem {
  if (error === null) return null;
  if (type === 'ok') return 'an “ok” event must not have an “error”.';
  return typeof error === 'string' ? null : `“error” must be a string, not ${quoted(error)}.`;
}

function checkValue(
  begun: HistoryOperation,
  type: CompletionType,
  { value, error = null }: Fields,
  { returns, brings = [] }: Partial<OperationModel> = {},
): Problem {
  const nothing = (value ?? null) === null;
  if (type === 'info') return nothing ? null : 'an “info” event must not have a “value”.';
  if (returns === undefined) return checkEcho(begun, value ?? null);
  const subject = type === 'ok' ? begun.name : `${begun.name} ${describeFailure(error)}`;
  if (type === 'ok' || brings.some((one) => one === error)) {
    return checkResult(subject, value, returns);
  }
  return nothing ? null : `${subject} returns nothing, not ${quoted(value)}.`;
}

function describeFailure(error: Json): string {
  return error === null ? 'that fails' : `that fails with ${quoted(error)}`;
}

/** Some systems echo the written value. The echo is accepted if it equals an argument. */
function checkEcho({ name, args }: HistoryOperation, value: Json): Problem {
  const isEcho = Object.values(args).some((arg) => isEqualJson(arg, value));
  return isEcho || value === null ? null : `${name} returns nothing, not ${quoted(value)}.`;
}

function checkResult(subject: string, value: Json | undefined, kind: ValueKind): Problem {
  if (value === undefined) {
    const isOptional = kind !== 'anything' && hasKind(kind, null);
    return isOptional ? null : `${subject} must have a “value” with its result.`;
  }
  return hasKind(kind, value)
    ? null
    : `${subject} must return ${KIND_NAMES[kind]}, not ${quoted(value)}.`;
}

/** Descriptions of value kinds for error messages. */
const KIND_NAMES: Readonly<Record<ValueKind, string>> = {
  anything: 'anything',
  text: 'a string',
  'text or nothing': 'a string or null',
  integer: 'an integer below 2⁵³',
  'integer or nothing': 'an integer or null',
  boolean: 'true or false',
  list: 'a list',
};
