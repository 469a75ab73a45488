/** A machine's context. Unlike a role's state, it may gain fields that it did not start with. */
import { getFields, type Fields } from '../../../base/text/fields.ts';
import type { Json } from '../../../base/json.ts';
import { CLASS, formatKey, isOwnKey } from '../../../conventions/packed.ts';
import { unpack } from '../../program/data.ts';
import { UsageError } from '../../program/errors.ts';
import type { RoleDefinition } from '../../runtime/definition.ts';
import {
  hasEntries,
  isReference,
  listEntries,
  type Entry,
} from '../../runtime/faithful/entries.ts';
import { current } from '../../runtime/keeper.ts';
import { escapeName } from './field-reads.ts';
import { findAction } from './actions.ts';
import { readCode } from './code.ts';
import type { Chart, MachineSource } from './definition.ts';
import { packInitialState, arrangeFields } from '../../runtime/state-fields.ts';

/** Returns the role with the fields that these keys name, for packing and unpacking. */
export function widenRole(role: RoleDefinition, keys: readonly string[]): RoleDefinition {
  const isNew = (key: string): boolean => !Object.hasOwn(role.state, key) && isOwnKey(key);
  if (!keys.some(isNew)) return role;
  const added = keys.filter(isNew);
  return {
    ...role,
    state: { ...role.state, ...Object.fromEntries(added.map((key) => [key, null])) },
    hasTags: role.hasTags || added.some((key) => key.startsWith('$')),
  };
}

export function packContext(context: unknown): Fields {
  const fields = packInitialState(context, 'context');
  if (!(CLASS in fields)) return fields;
  throw new UsageError('“assign” copies a context without its class. Put the instance in a field.');
}

/**
 * True if an `assign` of the chart has this field, or has this word in its code. Types are erased,
 * so nothing else tells an optional field from a misspelt one.
 */
export function mayAssign({ functions }: MachineSource, chart: Chart, field: string): boolean {
  return functions.some((one) => {
    if (one.kind !== 'action' || one.chart !== chart) return false;
    const action = findAction(chart, one.code);
    const code = action?.assignment ?? action?.collect ?? {};
    if (typeof code !== 'function') return Object.hasOwn(Object(code), field);
    return String(code)
      .split(/[^\p{L}\p{N}_$]+/u)
      .includes(field);
  });
}

/** Like `mayAssign`, but a read does not count, and a change in place does. */
export function mayWrite({ functions }: MachineSource, chart: Chart, field: string): boolean {
  const name = escapeName(field);
  const inPlace = new RegExp(String.raw`\.${name}\)?\s*(?:\?\?|\|\|)?=[^=>]`);
  const key = new RegExp(String.raw`(?<![\w$.])${name}(?![\w$])`);
  return functions.some((one) => {
    if (one.chart !== chart) return false;
    if (inPlace.test(readCode(one))) return true;
    const action = one.kind === 'action' ? findAction(chart, one.code) : null;
    const code = action?.assignment ?? action?.collect ?? {};
    if (typeof code !== 'function') return Object.hasOwn(Object(code), field);
    return key.test(String(code).replaceAll(/\bcontext\s*:\s*\{[^{}]*\}/g, ''));
  });
}

const SHARED_CONTEXT =
  'This code changes a child machine’s initial context in place. XState gives that one object to ' +
  'each invocation, so the change would last. Use assign, or write context: () => ({ … }).';

/** Runs a function of a child machine, whose context may still be that of its configuration. */
export function protectLiteral<Value>({ machine }: Chart, given: object, code: () => Value): Value {
  const literal: unknown = machine.config.context;
  if (!isReference(literal) || typeof literal === 'function') return code();
  const before = listEntries(given);
  const initial = listEntries(literal);
  const isInitial = ([key, value]: Entry, index: number): boolean => {
    const [field, first] = initial[index] ?? [];
    return key === field && (Object.is(value, first) || (isReference(value) && isReference(first)));
  };
  const result = code();
  if (!hasEntries(given, before) && before.length === initial.length && before.every(isInitial))
    throw new UsageError(SHARED_CONTEXT);
  return result;
}

/** Unpacks the context of another actor than the one whose function runs. */
export function unpackContext(packed: Json): object {
  const fields = getFields(packed);
  const own = Object.entries(fields).filter(([key]) => isOwnKey(key));
  const context: object = Object(unpack(Object.fromEntries(own)));
  current.keeper?.restoreOther(context, fields);
  return arrangeFields(context, fields);
}

/**
 * Returns the value of `KEYS_FIELD`. Equal contexts with different orders are different states, so
 * an order that cannot be told from the fields is recorded.
 */
export function describeKeys(context: object, role: RoleDefinition, declared: Fields): Json {
  const keys = Object.keys(context);
  const added: string[] = [];
  let index = 0;
  for (const key in declared) if (keys[index++] !== formatKey(key)) return keys;
  for (const key in role.state) if (!Object.hasOwn(declared, key)) added.push(key);
  for (const key of added.sort()) if (keys[index++] !== formatKey(key)) return keys;
  return index === keys.length ? null : keys;
}
