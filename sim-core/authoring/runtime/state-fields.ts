/**
 * A node's whole state as the fields of a part's context. The state may be an instance, and the
 * engine reads its fields by key, so a name that every object inherits is escaped as well.
 */
import { getFields, type Fields } from '../../base/text/fields.ts';
import type { Json } from '../../base/json.ts';
import {
  CLASS,
  escapeKey,
  formatClass,
  formatKey,
  isPrivateKey,
} from '../../conventions/packed.ts';
import { CALL_ID, peekCallId } from '../program/call-id-reads.ts';
import { isArrowField } from '../program/classes.ts';
import { pack } from '../program/data.ts';
import { suggestName, UsageError } from '../program/errors.ts';
import { readField } from '../program/instances.ts';
import { isRecord } from './arguments.ts';
import { show } from './environment/show.ts';
import type { RoleDefinition } from './definition.ts';
import { INITIAL_STATES } from './keeper.ts';
import { KEYS_FIELD } from '../program/machine.ts';
import { setEntries, type Entry } from './faithful/entries.ts';

export function toFieldKey(name: string): string {
  return name in Object.prototype ? `$${name}` : escapeKey(name);
}

/** The fields keep the order in which they were written. */
export function packInitialState(state: unknown, name: string): Fields {
  if (!isRecord(state)) {
    throw new UsageError(`“${name}” should be an object with named fields, not ${show(state)}.`);
  }
  const packed = getFields(pack(state, name));
  const fields: Record<string, Json> = {};
  for (const [field, value] of Object.entries(state)) {
    if (!isArrowField(state, field, value)) fields[toFieldKey(field)] = pack(value, name);
  }
  for (const key in packed)
    if (key === CLASS || isPrivateKey(key)) fields[key] = packed[key] ?? null;
  INITIAL_STATES.set(fields, state);
  return fields;
}

/** Packs the user's `me.state`. Returns `before` itself if nothing differs from it. */
export function packState(role: RoleDefinition, state: unknown, before: Fields): Fields {
  if (typeof state !== 'object' || state === null) {
    throw new UsageError(`me.state should be an object, not ${show(state)}.`);
  }
  if (CALL_ID in role.state) peekCallId(state);
  if (role.hasTags) return packTaggedState(role, state, before);
  for (const field in state) if (!Object.hasOwn(role.state, field)) refuseField(role, field);
  let packed: Record<string, Json> | null = null;
  for (const field in role.state) {
    const value = Reflect.get(state, field);
    const old = before[field];
    if (value === old && old !== undefined) continue;
    const next = pack(value, `${role.machine ? 'context' : 'me.state'}.${field}`, old);
    if (next !== old) (packed ??= { ...before })[field] = next;
  }
  return packed ?? before;
}

function packTaggedState(role: RoleDefinition, state: object, before: Fields): Fields {
  const name = role.machine ? 'context' : 'me.state';
  const whole = getFields(pack(state, name, before));
  if (whole[CLASS] !== role.state[CLASS]) {
    const kind = formatClass(role.state) || 'Object ';
    throw new UsageError(`${name} should stay an instance of ${kind}when it is replaced.`);
  }
  for (const key in whole) {
    const declared = key in Object.prototype ? toFieldKey(key) : key;
    if (!Object.hasOwn(role.state, declared)) refuseField(role, formatKey(key));
  }
  let packed: Record<string, Json> | null = null;
  for (const key in role.state) {
    const own = whole[key];
    const old = before[key];
    const next = own === undefined ? pack(readField(state, key), name, old) : own;
    if (next !== old) (packed ??= { ...before })[key] = next;
  }
  return packed ?? before;
}

/** Returns the names of the fields, as the user wrote them. */
export function listFieldNames(state: Fields): string[] {
  return Object.keys(state).flatMap((key) => (key === CLASS ? [] : formatKey(key)));
}

function refuseField({ state }: RoleDefinition, field: string): never {
  const hint = suggestName(field, listFieldNames(state));
  throw new UsageError(`The role’s state does not declare the field “${field}”. ${hint}`);
}

/** Puts the fields in the order of `KEYS_FIELD`, and removes those that the code has deleted. */
export function arrangeFields<Context extends object>(context: Context, packed: Fields): Context {
  const keys = packed[KEYS_FIELD];
  if (!Array.isArray(keys)) return context;
  setEntries(
    context,
    keys.map((key): Entry => [key, Reflect.get(context, String(key))]),
  );
  return context;
}
