/** Keeps what packing loses, during one step or one evaluation of a claim. */
import { getFields, isObject, type Fields } from '../../base/text/fields.ts';
import { canonical, type Json } from '../../base/json.ts';
import { CLASS, escapeKey } from '../../conventions/packed.ts';
import { describes } from '../../conventions/plain-order.ts';
import { CALL_ID, ignoreReads, keepIds, peekCallId } from '../program/call-id-reads.ts';
import { pack, unpack } from '../program/data.ts';
import { CHANGED, EXACT_FIELD, KEYS, toDiskCopy } from '../program/fidelity.ts';
import { readField, writeField } from '../program/instances.ts';
import { SAVED_FIELD } from '../program/machine.ts';
import type { RoleDefinition, RoleMachine } from './definition.ts';
import { isReference, setEntries } from './faithful/entries.ts';
import { isFlat, refuseHiddenState } from './faithful/survey.ts';
import { Heap, type HeapOptions } from './faithful/heap.ts';

/** Null under the old rules, and outside steps and claims. */
export const current = { keeper: null as Keeper | null };

/** The initial states as the user wrote them, by their packed fields. */
export const INITIAL_STATES = new WeakMap<Fields, object>();

/** The roles with an initial exact value in a durable field, which each write must replace. */
const DURABLE_AT_START = new WeakSet<RoleDefinition>();

const COPY: HeapOptions = { constants: null, listsKeys: true, isName: () => false };

/** Unpacks a body, or the data of an operation or a mark. */
export function unpackBody(body: Json, exact: Json | undefined): unknown {
  return exact === undefined ? unpack(body) : new Heap(COPY).decode(exact);
}

export class Keeper {
  private readonly options: HeapOptions;
  /** For a claim, the heap of each node. All reads of a node then give the same objects. */
  private readonly heaps: Map<Fields, Heap> | null;
  private heap: Heap | null = null;

  constructor(options: HeapOptions, isClaim: boolean) {
    this.options = options;
    this.heaps = isClaim ? new Map() : null;
  }

  /** Returns the exact values of a node that starts or is down, from its initial state or disk. */
  findInitial(role: RoleDefinition, node: string, fields: Fields): Fields {
    const initial = role.machine?.declaration.contexts[node] ?? role.state;
    const given = INITIAL_STATES.get(initial);
    if (given && !role.machine) refuseHiddenState(given);
    const heap = new Heap({ ...this.options, borrowsAll: true });
    const written = given ? ignoreReads(() => heap.write(readFields(role, given))) : {};
    if (role.durable.some((field) => field in written)) DURABLE_AT_START.add(role);
    const isRestored = (field: string): boolean =>
      role.durable.includes(field) && canonical(fields[field]) !== canonical(initial[field]);
    const unchanged = Object.entries(written).filter(
      ([one]) => !(one in fields && isRestored(one)),
    );
    const saved = getFields(fields[SAVED_FIELD] ?? null)['exact'] ?? null;
    if (role.machine) return { ...Object.fromEntries(unchanged), ...getFields(saved) };
    if (!(EXACT_FIELD in fields)) return Object.fromEntries(unchanged);
    // A torn write may have changed a field without its exact value.
    const disk = Object.entries(getExact(fields)).filter(([field, exact]) =>
      describes(exact, fields[field] ?? null),
    );
    return Object.fromEntries([
      ...unchanged.filter(([one]) => !role.durable.includes(one)),
      ...disk,
    ]);
  }

  /** Completes a state that has been unpacked from these fields. */
  restore(state: object, fields: Fields): void {
    const { heaps } = this;
    const exact = getExact(fields);
    if (heaps === null) this.heap?.restoreConstants();
    this.heap = null;
    if (isEmpty(exact)) return;
    this.heap = heaps?.get(exact) ?? new Heap({ ...this.options, borrowsAll: heaps !== null });
    heaps?.set(exact, this.heap);
    ignoreReads(() => this.getHeap().read(state, exact));
    orderKeys(state, exact[KEYS]);
  }

  /** Completes the fields that have been packed from this state. */
  keep(role: RoleDefinition, state: object, packed: Fields): Fields {
    const fields = readFields(role, state);
    const isPlain = this.heap === null && isEmpty(fields);
    const exact = isPlain ? {} : ignoreReads(() => this.getHeap().write(fields));
    if (this.options.listsKeys && !role.machine) refuseHiddenState(state);
    const keys = role.machine || role.hasTags ? null : this.findKeys(role, state);
    if (keys !== null) exact[KEYS] = keys;
    const changed = ignoreReads(() => this.heap?.listChanged()) ?? [];
    if (changed.length > 0) exact[CHANGED] = changed;
    if (role.machine) this.checkUnread(role.machine, changed);
    return isSame(exact, packed[EXACT_FIELD]) ? packed : { ...packed, [EXACT_FIELD]: exact };
  }

  /** Returns the exact value of a copy, if it needs one. */
  keepBody(body: unknown): Json | undefined {
    if (isFlat(body, this.options.listsKeys)) return undefined;
    const heap = new Heap({ ...this.options, constants: null });
    return ignoreReads(() => heap.write({ body }))['body'];
  }

  /** Returns the exact value of what one actor of a machine passes to another, if it needs one. */
  keepValue(value: unknown, name: string): Json | undefined {
    if (!isReference(value) && !Object.is(value, -0)) return undefined;
    return ignoreReads(() => this.getHeap().write({ [name]: value }))[name];
  }

  /** True for an object of the file, which `restoreValue` does not copy. */
  isConstant(object: object): boolean {
    return (this.options.constants?.find(object) ?? 0) > 0;
  }

  restoreValue(exact: Json): unknown {
    this.getHeap().forgetIds();
    return this.getHeap().decode(exact);
  }

  /** Completes the context of another actor of the same node. */
  restoreOther(context: object, fields: Fields): void {
    if (this.heaps) return this.restore(context, fields);
    this.getHeap().forgetIds();
    ignoreReads(() => this.getHeap().read(context, getExact(fields)));
  }

  /** Call this where a script begins or continues a wait, before its state is packed. */
  hold(role: RoleDefinition, state: object, holder: string): void {
    if (role.messages.size + role.timers.size + role.commands.size === 0) return;
    const fields = readFields(role, state);
    if (this.heap === null && isEmpty(fields)) return;
    ignoreReads(() => this.getHeap().hold(holder, fields));
  }

  /** Ends a script's wait, and makes the changes of other code in the script's own objects. */
  applyChanges(role: RoleDefinition, state: object, all: Fields, holder: string): void {
    const { [EXACT_FIELD]: exact = null, ...changes }: Record<string, Json> = all;
    if (exact !== null) {
      this.hold(role, state, holder);
      // A held object has an exact value, so any other is new, even if it equals the old one.
      for (const [field, value] of Object.entries(readFields(role, state))) {
        const isNew = !(field in changes || field in getFields(exact));
        if (isNew) changes[field] = keepIds(() => pack(value, field));
      }
    }
    for (const field in changes) writeField(state, field, unpack(changes[field] ?? null));
    if (exact !== null) {
      ignoreReads(() => this.getHeap().read(state, getFields(exact), holder));
      if (!role.hasTags) orderKeys(state, getFields(exact)[KEYS] ?? Object.keys(role.state));
    }
    this.heap?.release(holder);
  }

  close(): void {
    for (const heap of this.heaps?.values() ?? [this.heap]) heap?.restoreConstants();
  }

  /** XState makes no copy of a context, so even a function that only reads would see a change. */
  private checkUnread(machine: RoleMachine, changed: readonly number[]): void {
    const { constants } = this.options;
    const read = changed.find((number) => machine.namesVariable(constants?.getName(number) ?? ''));
    if (constants && read !== undefined) throw constants.refuseReuse(read);
  }

  private getHeap(): Heap {
    return (this.heap ??= new Heap(this.options));
  }

  private findKeys(role: RoleDefinition, state: object): string[] | null {
    const keys = Object.keys(state);
    let index = 0;
    for (const field in role.state)
      if (keys[index++] !== field && this.options.listsKeys) return keys;
    return index === keys.length ? null : keys;
  }
}

/** Returns what a write of this state puts on the disk. Like a message, a disk has copies. */
export function toImage(role: RoleDefinition, state: Fields): Fields {
  const image = Object.fromEntries(role.durable.map((field) => [field, state[field] ?? null]));
  const exact = Object.entries(getExact(state)).filter(([field]) => role.durable.includes(field));
  if (exact.length === 0 && !DURABLE_AT_START.has(role)) return image;
  const copies = exact.map(([field, one]) => [field, toDiskCopy(one)]);
  return { ...image, [EXACT_FIELD]: Object.fromEntries(copies) };
}

function orderKeys(state: object, keys: Json | undefined): void {
  if (!Array.isArray(keys)) return;
  setEntries(
    state,
    keys.map((key: string) => [key, readField(state, escapeKey(key))]),
  );
}

/** Returns the fields that may need an exact value. */
function readFields(role: RoleDefinition, state: object): Record<string, unknown> {
  const fields: Record<string, unknown> = {};
  for (const field in role.state) {
    if (field === CLASS || (field === CALL_ID && typeof peekCallId(state) === 'string')) continue;
    const value = readField(state, field);
    if (isReference(value) || Object.is(value, -0)) fields[field] = value;
  }
  return fields;
}

function isSame(a: Json | undefined, b: Json | undefined): boolean {
  if (!isReference(a) || !isReference(b)) return a === b;
  if (!isObject(a) && !isObject(b))
    return a.length === b.length && a.every((one, at) => isSame(one, b[at]));
  if (!isObject(a) || !isObject(b)) return false;
  const keys = Object.keys(a);
  return keys.length === Object.keys(b).length && keys.every((key) => isSame(a[key], b[key]));
}

export function getExact(fields: Fields): Fields {
  return getFields(fields[EXACT_FIELD] ?? null);
}

function isEmpty(fields: object): boolean {
  for (const _ in fields) return false;
  return true;
}
