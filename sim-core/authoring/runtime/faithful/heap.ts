/**
 * Reads and writes exact values (`program/fidelity.ts`).
 *
 * A waiting script may refer to objects of the state that a handler changes or removes. Each script
 * therefore lists these objects when it waits. When it runs again, it lists its own objects in the
 * same order, and the changes are made in them.
 */
import { getFields, isObject, type Fields } from '../../../base/text/fields.ts';
import type { Json } from '../../../base/json.ts';
import { compareNames } from '../../../base/names.ts';
import { pack, unpack } from '../../program/data.ts';
import {
  CHANGED,
  HELD,
  isExactObject,
  KEYS,
  type ExactObject,
  type Status,
} from '../../program/fidelity.ts';
import { writeField } from '../../program/instances.ts';
import type { Constants } from './constants.ts';
import { addEntry, hasClass, hasEntries, isCollection, isReference, packEmpty } from './entries.ts';
import { listEntries, setEntries, type Entry } from './entries.ts';
import { addAgain, StayingMembers } from './members.ts';
import { Survey, type SurveyOptions } from './survey.ts';

export interface HeapOptions extends Omit<SurveyOptions, 'findConstant'> {
  /** Null for the heap of a copy. */
  readonly constants: Constants | null;
  /** True if every constant that the heap hands out is restored afterwards. */
  readonly borrowsAll?: boolean;
}

type State = Record<string, unknown>;

/** The objects of one handler, one execution of a script, or one node that a claim reads. */
export class Heap {
  private readonly options: HeapOptions;
  private readonly byId = new Map<number, object>();
  private readonly decoded = new Set<object>();
  /** The objects of each waiting script. */
  private readonly held = new Map<string, readonly object[]>();
  /** By script and position in its list. */
  private readonly staying = new Map<string, readonly (StayingMembers | null)[]>();
  /** The objects that only other scripts can reach. */
  private foreign = new Set<object>();
  /** Each node has its own initial state, so a change to one of these constants is undone. */
  private readonly borrowed = new Map<object, Entry[]>();
  /** The numbers of those that earlier steps have changed. */
  private changed: readonly number[] = [];

  constructor(options: HeapOptions) {
    this.options = options;
  }

  /**
   * Replaces the fields that have an exact value.
   * @param holder the script whose held objects are changed in place
   */
  read(state: object, exact: Fields, holder?: string): void {
    const lists = getFields(exact[HELD] ?? null);
    const own = holder === undefined ? [] : toList(lists[holder]);
    if (holder !== undefined) {
      const objects = this.held.get(holder) ?? [];
      for (const table of [this.byId, this.decoded, this.held]) table.clear();
      objects.forEach((object, index) => this.byId.set(getId(own[index] ?? 0), object));
    }
    if (CHANGED in exact) this.changed = [...this.changed, ...toList(exact[CHANGED]).map(Number)];
    for (const field in exact) {
      if (field !== HELD && field !== KEYS && field !== CHANGED)
        writeField(state, field, this.decode(exact[field] ?? null));
    }
    if (!(HELD in exact)) return;
    // A script may have an object whose only full form is in another script's list.
    const reached = new Set(this.byId.values());
    const items = Object.values(lists).flatMap(toList);
    for (const item of items) this.decode(getFields(item)['object'] ?? item);
    const find = (item: Json): object => this.byId.get(getId(item)) ?? {};
    for (const object of this.listReachable(own.map(find))) reached.add(object);
    this.foreign = new Set([...this.decoded].filter((object) => !reached.has(object)));
    for (const item of own) {
      const object = find(item);
      const count = getStaying(item);
      if (count !== undefined && isCollection(object)) addAgain(object, count);
    }
    const follow = (item: Json): StayingMembers | null => {
      const object = find(item);
      return isCollection(object) ? new StayingMembers(object, getStaying(item)) : null;
    };
    for (const name in lists) {
      this.held.set(name, toList(lists[name]).map(find));
      this.staying.set(name, toList(lists[name]).map(follow));
    }
  }

  /** Lists the objects that this script shares with other code, in an order that it can repeat. */
  hold(holder: string, state: State): void {
    this.release(holder);
    const others = this.listHolders().flatMap((name) => this.held.get(name) ?? []);
    const known = others.filter((object) => !this.foreign.has(object));
    this.held.set(holder, [...this.listReachable([...Object.values(state), ...known])]);
  }

  release(holder: string): void {
    this.held.delete(holder);
    this.staying.delete(holder);
  }

  /** Lets the heap read exact values that another `write` has numbered. */
  forgetIds(): void {
    this.byId.clear();
    this.decoded.clear();
  }

  restoreConstants(): void {
    for (const [object, entries] of this.borrowed) setEntries(object, entries);
  }

  /** Returns the value of `CHANGED`. */
  listChanged(): readonly number[] {
    const { changed, options } = this;
    if (this.borrowed.size + changed.length === 0) return changed;
    const own = [...this.borrowed].flatMap(([object, entries]) =>
      hasEntries(object, entries) ? [] : (options.constants?.find(object) ?? []),
    );
    return [...new Set([...changed, ...own])].sort((a, b) => a - b);
  }

  /** Returns the exact values of the fields that need one. */
  write(state: State): Record<string, Json> {
    const { listsKeys, isName, constants } = this.options;
    const findConstant = constants && ((object: object) => this.findConstant(object));
    const survey = new Survey({ listsKeys, isName, findConstant });
    for (const field in state) survey.visit(state[field], field);
    for (const objects of this.held.values()) for (const one of objects) survey.visit(one, HELD);
    const exact: Record<string, Json> = {};
    if (survey.needed.size === 0 && this.held.size === 0) return exact;
    const ids = new Map<object, number>();
    const encode = (value: unknown, needsId = false): Json => {
      if (!isReference(value)) return encodePrimitive(value);
      if ((needsId || survey.shared.has(value)) && !ids.has(value)) ids.set(value, ids.size + 1);
      const empty = Object.getPrototypeOf(value) === null ? null : packEmpty(value);
      const items = [empty, survey.getStatus(value), ids.get(value) ?? 0];
      for (const [key, item] of this.list(value)) items.push(encode(key), encode(item));
      return items;
    };
    for (const field in state) if (survey.needed.has(field)) exact[field] = encode(state[field]);
    const encodeHeld =
      (name: string) =>
      (object: object, index: number): Json => {
        // This throws if the object is no longer data.
        if (!ids.has(object)) pack(object, 'A former part of me.state');
        const item = ids.get(object) ?? encode(object, true);
        const staying = this.staying.get(name)?.[index]?.count() ?? null;
        return staying === null ? item : { object: item, staying };
      };
    const lists = this.listHolders().map((name) => [
      name,
      this.held.get(name)?.map(encodeHeld(name)),
    ]);
    if (lists.length > 0) exact[HELD] = Object.fromEntries(lists);
    return exact;
  }

  decode(exact: Json): unknown {
    if (!isReference(exact)) return exact;
    if (isObject(exact) && 'negativeZero' in exact) return -0;
    if (isObject(exact)) return 'value' in exact ? unpack(exact['value'] ?? null) : undefined;
    if (!isExactObject(exact)) return exact;
    const [empty, status, id] = exact;
    const { constants, borrowsAll } = this.options;
    const number = typeof status === 'number' ? status : 0;
    const known = number === 0 ? this.byId.get(id) : constants?.objects[Math.abs(number) - 1];
    const object: object = known ?? (empty === null ? Object.create(null) : unpack(empty));
    if (id === 0 && status === 0 && !hasClass(object)) return this.fill(object, exact);
    if (id !== 0) this.byId.set(id, object);
    if (this.decoded.has(object)) return object;
    this.decoded.add(object);
    const entries: Entry[] = [];
    for (let index = 3; index < exact.length; index += 2)
      entries.push([this.decode(exact[index] ?? null), this.decode(exact[index + 1] ?? null)]);
    if (number === 0) setEntries(object, entries);
    else if ((number < 0 || borrowsAll) && !this.borrowed.has(object))
      this.borrowed.set(object, listEntries(object));
    close(object, status);
    return object;
  }

  /** The usual case: a new object that nothing else refers to. */
  private fill(object: object, exact: ExactObject): object {
    for (let index = 3; index < exact.length; index += 2)
      addEntry(object, this.decode(exact[index] ?? null), this.decode(exact[index + 1] ?? null));
    return object;
  }

  private listHolders(): string[] {
    return [...this.held.keys()].sort(compareNames);
  }

  private listReachable(roots: readonly unknown[]): Set<object> {
    const objects = new Set<object>();
    const visit = (value: unknown): void => {
      if (!isReference(value) || objects.has(value)) return;
      objects.add(value);
      for (const entry of this.list(value)) entry.forEach(visit);
    };
    roots.forEach(visit);
    return objects;
  }

  private list(object: object): Entry[] {
    const entries = listEntries(object);
    if (this.options.listsKeys || isCollection(object) || Array.isArray(object)) return entries;
    // The sort is stable, so the items of a typed array keep their order.
    return entries.sort(([a], [b]) => compareNames(String(a), String(b)));
  }

  private findConstant(object: object): number {
    const { constants, borrowsAll } = this.options;
    const number = constants?.find(object) ?? 0;
    if (number === 0) return 0;
    if (this.borrowed.has(object) || borrowsAll) return this.isUnchanged(object) ? -number : 0;
    if (constants && this.changed.includes(number)) throw constants.refuseReuse(number);
    return number;
  }

  private isUnchanged(value: unknown): boolean {
    const entries = isReference(value) && this.borrowed.get(value);
    if (!entries) return true;
    return hasEntries(value, entries) && entries.flat().every((one) => this.isUnchanged(one));
  }
}

function toList(list: Json | undefined): readonly Json[] {
  return Array.isArray(list) ? list : [];
}

function getStaying(item: Json): number | undefined {
  return isObject(item) ? Number(item['staying']) : undefined;
}

/**
 * A held object is its id if it has been written already. A collection with new members is
 * `{ object, staying }` (`members.ts`).
 */
function getId(item: Json): number {
  if (isObject(item)) return getId(item['object'] ?? 0);
  return isExactObject(item) ? item[2] : Number(item);
}

function close(object: object, status: Status): void {
  if (status === 'frozen') Object.freeze(object);
  else if (status === 'sealed') Object.seal(object);
  else if (status === 'closed') Object.preventExtensions(object);
}

function encodePrimitive(value: unknown): Json {
  if (value === undefined) return {};
  if (Object.is(value, -0)) return { negativeZero: true };
  const packed = pack(value, 'A value');
  return isReference(packed) ? { value: packed } : packed;
}
