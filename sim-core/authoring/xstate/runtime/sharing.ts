/**
 * Objects that the actors of a node share. Each context and each event is packed by itself, so that
 * a call costs only what it can reach. An object that occurs in several of them has the same
 * *label* in each (`LINKS_FIELD`), and a call joins the copies that it gets into one object again.
 */
import { getFields, isObject, type Fields } from '../../../base/text/fields.ts';
import type { Json } from '../../../base/json.ts';
import { compareNames } from '../../../base/names.ts';
import { CALL_ID, ignoreReads, keepIds } from '../../program/call-id-reads.ts';
import { pack, unpack } from '../../program/data.ts';
import { UsageError } from '../../program/errors.ts';
import { EXACT_FIELD } from '../../program/fidelity.ts';
import { LINKS_FIELD, readLinks, VALUE_FIELD } from '../../program/machine.ts';
import type { Link } from '../../program/machine.ts';
import { hasEntries, isCollection, isReference } from '../../runtime/faithful/entries.ts';
import { listEntries, setEntries, type Entry } from '../../runtime/faithful/entries.ts';
import { current } from '../../runtime/keeper.ts';

interface Parcel {
  readonly value: unknown;
  readonly name: string;
  readonly line: number;
  /** Gets the packed value when the call ends. */
  readonly packed: Record<string, Json>;
}

/** What a call has done to the objects that it got. */
interface SharingResult {
  /** The links of the context. */
  readonly links: Link[];
  /** The labels of the objects that it has changed in place. */
  readonly touched: number[];
}

export class Sharing {
  private readonly labels = new Map<object, number>();
  private readonly objects = new Map<number, object>();
  /** The entries that each labelled object, and each object of the event, had before the call. */
  private readonly before = new Map<object, Entry[]>();
  private readonly parcels: Parcel[] = [];

  /** @param nextLabel the lowest label that the node has not used */
  constructor(public nextLabel = 0) {}

  /**
   * Unpacks an event, an input or an output.
   * @param prepare may replace the value before its objects are joined
   */
  unpack(packed: Json, prepare = (value: unknown) => value): unknown {
    if (!isObject(packed) || !(VALUE_FIELD in packed)) return unpack(packed);
    const exact = packed[EXACT_FIELD];
    const { keeper } = current;
    const isExact = exact !== undefined && keeper !== null;
    const value = isExact ? keeper.restoreValue(exact) : unpack(packed[VALUE_FIELD] ?? null);
    return this.join(prepare(value), packed);
  }

  /** Returns the value, with the known object in place of each copy of it. */
  join<Value>(value: Value, packed: Json): Value {
    const links = readLinks(getFields(packed));
    if (links.length === 0) return value;
    const listed = listObjects(value);
    const originals = new Map<unknown, object>();
    for (const [index, label] of links) {
      const copy = listed[index];
      const known = this.objects.get(label);
      if (copy && known) originals.set(copy, known);
      else if (copy) this.setLabel(copy, label);
    }
    const replace = (one: unknown): unknown => originals.get(one) ?? one;
    for (const object of listed) {
      if (originals.has(object)) continue;
      const entries = readEntries(object).map(([key, one]): Entry => [replace(key), replace(one)]);
      if (originals.size > 0) ignoreReads(() => replaceEntries(object, entries));
      if (this.labels.has(object) && !this.before.has(object)) this.before.set(object, entries);
    }
    // An object and its copies have the same type.
    return replace(value) as Value;
  }

  /** Records the event's objects, in order to find a change in place. */
  watch(event: object): void {
    for (const object of listObjects(event))
      if (!this.before.has(object)) this.before.set(object, readEntries(object));
  }

  /** Returns a value's packed form. It is empty until `finish`, as the value may still change. */
  hand(value: unknown, name: string, line: number, fields: Fields): Fields {
    const packed: Record<string, Json> = { ...fields };
    this.parcels.push({ value, name, line, packed });
    return packed;
  }

  /**
   * Labels each object that has two holders, and packs the values that were handed over.
   * @param handEvent called if the event has to be packed again
   * @param onPack gets the line of each value before it is packed
   */
  finish(
    { context, event }: { readonly context: object | null; readonly event: object | null },
    handEvent: () => void,
    onPack: (line: number) => void,
  ): SharingResult {
    const changed = [...this.before]
      .filter(([object, entries]) => !ignoreReads(() => hasEntries(object, entries)))
      .map(([object]) => object);
    const touched = changed.flatMap((object) => this.labels.get(object) ?? []);
    const own = listObjects(context);
    const ofEvent = listObjects(event);
    const firstNew = this.nextLabel;
    const seen = new Set<object>();
    const held = [own, ofEvent, ...this.parcels.map(({ value }) => listObjects(value))];
    for (const objects of held) {
      for (const object of objects) {
        if (!seen.has(object)) seen.add(object);
        else if (!this.labels.has(object)) this.setLabel(object, this.nextLabel++);
      }
    }
    const isStale = (one: object): boolean =>
      changed.includes(one) || (this.labels.get(one) ?? -1) >= firstNew;
    if (ofEvent.some(isStale)) handEvent();
    for (const parcel of this.parcels) {
      onPack(parcel.line);
      this.pack(parcel);
    }
    return { links: this.listLinks(own), touched };
  }

  /** True if the context can have a link, although no function has replaced or changed it. */
  get isInUse(): boolean {
    return this.labels.size > 0 || this.parcels.length > 0 || this.before.size > 1;
  }

  private pack({ value, name, packed }: Parcel): void {
    packed[VALUE_FIELD] = keepIds(() => pack(value, name));
    const exact = current.keeper?.keepValue(value, name);
    if (exact !== undefined) packed[EXACT_FIELD] = exact;
    const links = this.listLinks(listObjects(value));
    if (links.length > 0) packed[LINKS_FIELD] = links;
  }

  private listLinks(objects: readonly object[]): Link[] {
    if (this.labels.size === 0) return [];
    return objects.flatMap((object, index): Link[] => {
      const label = this.labels.get(object);
      return label === undefined ? [] : [[index, label]];
    });
  }

  private setLabel(object: object, label: number): void {
    this.labels.set(object, label);
    this.objects.set(label, object);
  }
}

/** Lists a value's objects, in an order that packing keeps. */
function listObjects(value: unknown): object[] {
  if (!isReference(value)) return [];
  if (isLeaf(value)) return [value];
  const found = new Set<object>([value]);
  // The loop also reaches the objects that it adds.
  for (const object of found) {
    if (isLeaf(object)) continue;
    const inner = readEntries(object).filter((entry) => entry.some(isReference));
    if (!Array.isArray(object) && !isCollection(object))
      inner.sort(([a], [b]) => compareNames(String(a), String(b)));
    for (const entry of inner) for (const one of entry) if (isReference(one)) found.add(one);
  }
  return [...found];
}

/** True for a plain object or array without inner objects, as most are. */
function isLeaf(object: object): boolean {
  const prototype: unknown = Object.getPrototypeOf(object);
  if (Array.isArray(object)) return prototype === Array.prototype && !object.some(isReference);
  if (prototype !== Object.prototype) return false;
  for (const key in object)
    if (key === CALL_ID || isReference(Reflect.get(object, key))) return false;
  return true;
}

function replaceEntries(object: object, entries: readonly Entry[]): void {
  if (hasEntries(object, entries)) return;
  if (Object.isFrozen(object) && !isCollection(object))
    throw new UsageError(
      'A frozen event has an object of the context. Send it without freezing it.',
    );
  setEntries(object, entries);
}

function readEntries(object: object): Entry[] {
  return ignoreReads(() => listEntries(object));
}
