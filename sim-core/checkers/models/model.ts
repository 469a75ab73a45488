/**
 * A sequential object: what each operation does to it without concurrent ones. The models are the
 * dictionaries of the checkers of histories; they know no protocol.
 */
import { unreachable } from '../../base/assert.ts';
import { canonical, type Json } from '../../base/json.ts';
import type { Supply } from './supply.ts';

/** What a model sees of an operation. */
export interface ModelCall {
  readonly name: string;
  readonly args: { readonly [field: string]: Json };
  /** Of an operation of unknown outcome (`info`), value and error say nothing. */
  readonly outcome: 'ok' | 'fail' | 'info';
  readonly value: Json;
  readonly error: string;
}

export interface Model<State extends Json = Json> {
  readonly name: string;
  /** The source of its rules: a paper, a manual. */
  readonly source: string;
  readonly operations: { readonly [name: string]: OperationModel };
  /** Errors of the modelled system that only mean that a call had no effect. */
  readonly failures?: readonly string[];
  /** What an object holds before the first operation, unless a history says otherwise. */
  readonly initial: State;
  /** The state afterwards, or null if the operation cannot end as it did in this state. */
  apply(state: State, call: ModelCall): Next<State>;
  /**
   * What can be said of an object in this state: "holds 2", "is free".
   * @param about where only a part is known: the call whose part it is ("has no 2")
   */
  words(state: State, about?: ModelCall | null): string;
  /**
   * What the operation is in the terms of a register or a queue, if it is only that. Objects that
   * are used as one of these have a quick way (`unique/`).
   */
  plain?(call: ModelCall): PlainOperation | null;
  /** What calls could make of an object that is in this state. */
  supply(state: State): Supply;
  /**
   * For these calls: of any state one that none of them tells from it, now or after any others. It
   * is the same for as many states as possible. Null if they tell all apart.
   */
  alike?(calls: readonly ModelCall[]): ((state: State) => State) | null;
  /**
   * By call: null, or the numbers of the calls that have to come before it. Only of calls whose
   * effect nothing undoes and no other call minds: such a one may come as soon as these are there.
   */
  settled?(calls: readonly ModelCall[]): readonly (readonly number[] | null)[];
  /** The spelling that equal states share, if a history may spell them in another way. */
  normal?(state: State): State;
  /**
   * The part of the object that an operation is about, if it is about one: parts are objects of
   * their own, unless an operation reads the whole (Horn and Kroening, "Faster Linearizability
   * Checking via P-Compositionality", 2015).
   */
  part?(call: ModelCall): string | null;
  /**
   * What a call that reads the whole says of a part alone, in the terms of a call on that part.
   * @param about a call on the part
   */
  glimpse?(whole: ModelCall, about: ModelCall): Pick<ModelCall, 'name' | 'args' | 'value'>;
  /** Whether this can be a state: what a history begins with comes from elsewhere. */
  holds(value: Json): value is State;
}

export interface PlainOperation {
  /** `empty`: it found the queue empty. */
  readonly is: 'write' | 'read' | 'enqueue' | 'dequeue' | 'empty';
  readonly value: Json;
}

/** Boxed, because null is a state like others. */
export type Next<State> = { readonly state: State } | null;

export interface OperationModel {
  /** The fields of its arguments; one whose name ends in a question mark may be left out. */
  readonly takes: { readonly [field: string]: ValueKind };
  /** What it returns when it succeeds; left out where that says nothing. */
  readonly returns?: ValueKind;
  /** It never changes anything. One whose end is unknown can be left out. */
  readonly reads?: true;
  /** Errors that say something about the object. Any other failure says: it did not happen. */
  readonly refusals?: readonly string[];
  /** Those of them that bring a value of the kind it returns: what there is instead. */
  readonly brings?: readonly string[];
  /** "wrote", as in "A wrote 2". */
  readonly past: string;
  /** "write", as in "A's write of 2"; left out where it is the operation's name. */
  readonly noun?: string;
  /** "2": what it wrote, or what it returned. */
  object(call: ModelCall): string;
  /** Whether `object` is what it returned; left out: it is if the operation takes nothing. */
  readonly isNamedByAnswer?: boolean;
}

/** What a value has to be. */
export type ValueKind =
  | 'anything'
  | 'text'
  | 'text or nothing'
  | 'integer'
  | 'integer or nothing'
  | 'boolean'
  | 'list';

export function isA(kind: ValueKind, value: Json): boolean {
  switch (kind) {
    case 'anything':
      return true;
    case 'text':
      return typeof value === 'string';
    case 'text or nothing':
      return value === null || typeof value === 'string';
    case 'integer':
      return Number.isSafeInteger(value);
    case 'integer or nothing':
      return value === null || Number.isSafeInteger(value);
    case 'boolean':
      return typeof value === 'boolean';
    case 'list':
      return isList(value);
    default:
      return unreachable(kind);
  }
}

export function isList(value: Json): value is readonly Json[] {
  return Array.isArray(value);
}

export function becomes<State>(state: State): Next<State> {
  return { state };
}

/** Goes on with this state if the operation returned what it should have. */
export function returning<State>(call: ModelCall, value: Json, state: State): Next<State> {
  return call.outcome === 'info' || same(call.value, value) ? { state } : null;
}

/** Goes on with this state if the operation was refused with this error. */
export function refusing<State>(call: ModelCall, error: string, state: State): Next<State> {
  return call.outcome === 'info' || call.error === error ? { state } : null;
}

export function same(a: Json, b: Json): boolean {
  if (a === b) return true;
  return isComposed(a) && isComposed(b) && canonical(a) === canonical(b);
}

function isComposed(value: Json): value is object & Json {
  return typeof value === 'object' && value !== null;
}

/** A field of the arguments; null where it was left out. */
export function argument(call: ModelCall, field: string): Json {
  return call.args[field] ?? null;
}
