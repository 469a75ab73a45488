/**
 * Conversion of a history file's events to operations. As in Jepsen, a process has at most one
 * operation in flight. An operation with an unknown outcome (`info`) stays open forever, and its
 * client continues as a new process.
 */
import { canonical, type Json } from '../base/json.ts';
import { suggest } from '../base/nearest.ts';
import { count } from '../base/numbers-in-words.ts';
import { quoted } from '../base/quoted.ts';
import { ok, wrong, type Result } from '../base/result.ts';
import type { HistoryOperation } from '../checkers/history.ts';
import type { AnyModel } from '../checkers/models/all.ts';
import { isA, same, type OperationModel, type ValueKind } from '../checkers/models/model.ts';
import {
  asWhole,
  asWord,
  isObject,
  strangeField,
  strangeWords,
  wrongField,
  type Fields,
} from '../base/fields.ts';
import { integerToText } from './event-file.ts';
import type { Notices } from './recording/notices.ts';
import { parseTimestamp, TIMESTAMP_WORDS } from './timestamp.ts';

/**
 * @param lineOf returns an event's line number, for error messages
 * @param notices collects ignored fields and events
 */
export function gatherEvents(
  events: readonly Json[],
  model: AnyModel,
  lineOf: (event: number) => number,
  notices: Notices,
): Result<readonly HistoryOperation[]> {
  const placeOf = (index: number) => `Event ${index}, on line ${lineOf(index)}`;
  const gathering = new Gathering(model, (field, index) => {
    notices.ignore(placeOf(index), `an event has no field ${quoted(field)}`);
  });
  let faults = 0;
  for (const [index, event] of events.entries()) {
    if (gathering.isNemesisEvent(event)) {
      faults++;
      continue;
    }
    const problem = gathering.add(event, index);
    if (problem !== null) return wrong(`${placeOf(index)}: ${problem}`);
  }
  if (faults > 0) notices.add(`Skipped ${count(faults, 'nemesis event')}: faults are not calls.`);
  return ok(gathering.operations);
}

/** An error message without the event's position, or null if the event is valid. */
type Problem = string | null;

const TYPES = ['invoke', 'ok', 'fail', 'info'] as const;
const ALWAYS = ['process', 'type', 'operation', 'key', 'time'];
const INVOCATION = { of: 'an invocation', fields: [...ALWAYS, 'args'] };
const COMPLETION = { of: 'a completion', fields: [...ALWAYS, 'args', 'value', 'error'] };
const KNOWN = { invoke: INVOCATION, ok: COMPLETION, fail: COMPLETION, info: COMPLETION };
const OURS = [...ALWAYS, 'args', 'value', 'error'];
const NOTHING: Fields = {};

class Gathering {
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

  /** Jepsen logs faults as the process `nemesis`. A client of that name still makes calls. */
  isNemesisEvent(event: Json): boolean {
    if (!isObject(event)) return false;
    const { process, type, operation } = event;
    if (typeof process !== 'string' || !/^:?nemesis(?![a-z])/i.test(process)) return false;
    if (asWord(type, TYPES) !== 'invoke') return !this.open.get(process);
    const names = Object.keys(this.model.operations);
    return !names.some((name) => name === asWord(operation, names));
  }

  add(written: Json, index: number): Problem {
    if (!isObject(written)) return `an event must be an object, not ${quoted(written)}.`;
    const event = normalizeEvent(written);
    const said = asWord(event['type'], TYPES);
    const type = TYPES.find((one) => one === said);
    if (type === undefined) return notAType(event['type']);
    const { of, fields } = KNOWN[type];
    const strange = wrongField(event, fields, OURS, (field) => this.ignore(field, index));
    if (strange !== null) return strangeWords(`${of} has no field`, strange, fields);
    const process = nameOf(event['process']);
    if (process === null) return notAProcess(event['process']);
    const late = this.checkTime(event['time']);
    if (late !== null) return late;
    return type === 'invoke'
      ? this.begin(process, event, index)
      : this.end(process, type, { event, index });
  }

  private checkTime(written: Json | undefined): Problem {
    if (written === undefined) return null;
    const ticks = parseTimestamp(written)?.ticks;
    if (ticks === undefined) return `“time” must be ${TIMESTAMP_WORDS}, not ${quoted(written)}.`;
    if (this.latest && ticks < this.latest.ticks) {
      return `time runs backwards, from ${String(this.latest.written)} to ${String(written)}.`;
    }
    this.latest = { ticks, written };
    return null;
  }

  private begin(process: string, event: Fields, index: number): Problem {
    const flying = this.open.get(process);
    if (flying) {
      return `${quoted(process)} still has the ${flying.name} of event ${flying.begun} in flight.`;
    }
    const { key = '', args = NOTHING } = event;
    const name = asWord(event['operation'], Object.keys(this.model.operations));
    if (name === undefined) return '“operation” is missing.';
    if (typeof name !== 'string') return `“operation” must be a string, not ${quoted(name)}.`;
    const operation = Object.hasOwn(this.model.operations, name) && this.model.operations[name];
    if (!operation) return notAnOperation(name, this.model);
    if (typeof key !== 'string') return `“key” must be a string or an integer, not ${quoted(key)}.`;
    if (!isObject(args)) return `“args” must be an object, not ${quoted(args)}.`;
    const read = asTaken(operation, omitNullArguments(operation, args));
    const problem = problemWithArguments(name, operation, read);
    if (problem !== null) return problem;
    const invocation = { node: process, name, key, args: read, begun: index };
    const begun = invoked(invocation, this.countUnknown(process));
    this.operations.push(begun);
    this.open.set(process, begun);
    return null;
  }

  private end(process: string, type: Ended, { event: written, index }: Placed): Problem {
    const begun = this.open.get(process);
    if (!begun)
      return `${quoted(process)} has no operation in flight for this “${type}” to complete.`;
    const operation = this.model.operations[begun.name];
    const event = asReturned(operation, written);
    const problem =
      disagreement(begun, event) ??
      problemWithRepeatedArguments(begun, event, operation) ??
      problemWithError(type, event['error'] ?? null) ??
      problemWithValue(begun, type, event, operation);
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
  for (const field of OURS) {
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
    return field === 'value' && asWord(type, TYPES) !== 'invoke' ? null : undefined;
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
function asTaken({ takes }: OperationModel, args: Fields): Fields {
  const written = Object.entries(takes).flatMap(([field, kind]) => {
    const plain = field.replace(/\?$/, '');
    const value = Object.hasOwn(args, plain) ? args[plain] : undefined;
    const meant = value === undefined ? undefined : asKind(kind, value);
    return meant === undefined || meant === value ? [] : [[plain, meant] as const];
  });
  return written.length === 0 ? args : { ...args, ...Object.fromEntries(written) };
}

/** Coerces a completion's value and error to the model's types and spelling. */
function asReturned(operation: OperationModel | undefined, event: Fields): Fields {
  const { returns, refusals = [] } = operation ?? {};
  const { value, error } = event;
  const read = returns === undefined || value === undefined ? value : asKind(returns, value);
  const refusal = asWord(error, refusals);
  if (read === value && refusal === error) return event;
  return {
    ...event,
    ...(read === undefined ? {} : { value: read }),
    ...(refusal === undefined ? {} : { error: refusal }),
  };
}

function asKind(kind: ValueKind, value: Json): Json {
  if (kind === 'integer' || kind === 'integer or nothing') return asWhole(value);
  if (kind !== 'boolean') return value;
  const word = asWord(value, ['true', 'false']);
  return word === 'true' || word === 'false' ? word === 'true' : value;
}

type Ended = Exclude<(typeof TYPES)[number], 'invoke'>;

interface Placed {
  readonly event: Fields;
  readonly index: number;
}

type Invocation = Pick<HistoryOperation, 'node' | 'name' | 'key' | 'args' | 'begun'>;

function invoked(invocation: Invocation, process: number): HistoryOperation {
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
function nameOf(process: Json | undefined): string | null {
  const name = integerToText(process ?? null);
  return typeof name === 'string' && name !== '' ? name : null;
}

function notAType(type: Json | undefined): string {
  if (type === undefined) return '“type” is missing.';
  return `“type” must be invoke, ok, fail or info, not ${quoted(type)}.`;
}

function notAProcess(process: Json | undefined): string {
  if (process === undefined) return '“process” is missing.';
  return `“process” must be a name or an integer, not ${quoted(process)}.`;
}

function notAnOperation(name: string, model: AnyModel): string {
  const names = Object.keys(model.operations);
  const hint = suggest(name, names);
  return `the model ${model.name} has no operation ${quoted(name)}. ${hint}`;
}

function problemWithArguments(name: string, { takes }: OperationModel, args: Fields): Problem {
  const names = Object.keys(takes).map((field) => field.replace(/\?$/, ''));
  for (const [field, kind] of Object.entries(takes)) {
    const plain = field.replace(/\?$/, '');
    const value = Object.hasOwn(args, plain) ? args[plain] : undefined;
    if (value === undefined && plain === field) return `${name} needs “${field}” in “args”.`;
    if (value === undefined || isA(kind, value)) continue;
    return `the “${plain}” of ${name} must be ${KINDS[kind]}, not ${quoted(value)}.`;
  }
  return strangeField(`${name} has no argument`, args, names);
}

/** A harness with one struct for all events repeats the arguments, or leaves them empty. */
function problemWithRepeatedArguments(
  begun: HistoryOperation,
  { args }: Fields,
  operation: OperationModel | undefined,
): Problem {
  if (args === undefined || operation === undefined) return null;
  if (!isObject(args)) return `“args” must be an object, not ${quoted(args)}.`;
  const repeated = Object.entries(asTaken(operation, omitNullArguments(operation, args)));
  if (repeated.every(([name, value]) => same(value, begun.args[name] ?? null))) return null;
  return `it completes event ${begun.begun}, which has different “args”.`;
}

function disagreement({ name, key, begun }: HistoryOperation, event: Fields): Problem {
  for (const [field, was] of Object.entries({ operation: name, key })) {
    const is = field === 'operation' ? asWord(event[field], [name]) : event[field];
    if (is === undefined || is === was) continue;
    return `it completes event ${begun}, whose ${field} is ${quoted(was)}, not ${quoted(is)}.`;
  }
  return null;
}

function problemWithError(type: Ended, error: Json): Problem {
  if (error === null) return null;
  if (type === 'ok') return 'an “ok” event must not have an “error”.';
  return typeof error === 'string' ? null : `“error” must be a string, not ${quoted(error)}.`;
}

function problemWithValue(
  begun: HistoryOperation,
  type: Ended,
  { value, error = null }: Fields,
  { returns, brings = [] }: Partial<OperationModel> = {},
): Problem {
  const nothing = (value ?? null) === null;
  if (type === 'info') return nothing ? null : 'an “info” event must not have a “value”.';
  if (returns === undefined) return problemWithEcho(begun, value ?? null);
  const what = type === 'ok' ? begun.name : `${begun.name} ${failingWords(error)}`;
  if (type === 'ok' || brings.some((one) => one === error)) {
    return problemWithResult(what, value, returns);
  }
  return nothing ? null : `${what} returns nothing, not ${quoted(value)}.`;
}

function failingWords(error: Json): string {
  return error === null ? 'that fails' : `that fails with ${quoted(error)}`;
}

/** Some systems echo the written value. The echo is accepted if it equals an argument. */
function problemWithEcho({ name, args }: HistoryOperation, value: Json): Problem {
  const isEcho = Object.values(args).some((arg) => same(arg, value));
  return isEcho || value === null ? null : `${name} returns nothing, not ${quoted(value)}.`;
}

function problemWithResult(what: string, value: Json | undefined, kind: ValueKind): Problem {
  if (value === undefined) {
    const mayBeLeftOut = kind !== 'anything' && isA(kind, null);
    return mayBeLeftOut ? null : `${what} must have a “value” with its result.`;
  }
  return isA(kind, value) ? null : `${what} must return ${KINDS[kind]}, not ${quoted(value)}.`;
}

/** Descriptions of value kinds for error messages. */
const KINDS: Readonly<Record<ValueKind, string>> = {
  anything: 'anything',
  text: 'a string',
  'text or nothing': 'a string or null',
  integer: 'an integer below 2⁵³',
  'integer or nothing': 'an integer or null',
  boolean: 'true or false',
  list: 'a list',
};
