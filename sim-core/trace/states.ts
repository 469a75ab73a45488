/**
 * Node state lookup at any event. Each field's changes are stored in order, so its value is found
 * by binary search without replaying earlier changes.
 */
import { getUint } from '../base/checked.ts';
import type { Json } from '../base/json.ts';
import { FIELD_SEPARATOR, type StateTable, type TraceData } from './columns.ts';
import { openDecoders } from './decoders.ts';

/** All state that a handler or a later delivery can depend on. It excludes times and counters. */
export interface NodeSnapshot {
  /** The step that produced this state. */
  readonly step: number;
  readonly parts: readonly PartSnapshot[];
  /** Armed timers, `part/timer`. */
  readonly timers: readonly string[];
}

export interface PartSnapshot {
  readonly name: string;
  readonly value: Json;
  readonly context: { readonly [field: string]: Json };
  readonly durable: Json;
  /** For a user's protocol: the runtime's own state, which `context` then omits. */
  readonly runtime?: Json;
}

/** A change of a state machine's state or context. The value is null if the part was removed. */
export interface MachineChange {
  readonly step: number;
  readonly lane: number;
  readonly part: string;
  /** The context field that changed, or '' for the state itself. */
  readonly field: string;
  readonly value: Json;
  /** Tells a removed field from a field whose value is null. */
  readonly isRemoved?: true;
}

/** Returns a node's state at this event, or null before the node starts. */
export type StateAt = (lane: number, event: number) => NodeSnapshot | null;

export function openStates(data: TraceData, valueOf: (ref: number) => Json): StateAt {
  const { states } = data;
  const rows = sortBySlot(states);
  const lanes = data.nodes.map((): Slot[] => []);
  states.fields.forEach((name, number) => {
    // In a truncated trace, some fields have no changes yet.
    if (rows.starts[number] === rows.starts[number + 1]) return;
    lanes[getUint(states.node, number)]?.push(createSlot(name, number));
  });
  return (lane, event) => {
    const state = new SnapshotBuilder();
    for (const slot of lanes[lane] ?? []) {
      if (slot.appears > event) break; // Slots are in order of first appearance.
      if (slot.gone <= event) state.recordStep(slot.gone);
      else add(state, slot, lastBefore(slot, event));
    }
    return state.build();
  };

  function getStep(position: number): number {
    return getUint(states.step, getUint(rows.order, position));
  }

  function createSlot(name: string, number: number): Slot {
    const { part, what, field } = parseSlotName(name);
    const from = getUint(rows.starts, number);
    const until = getUint(rows.starts, number + 1);
    const isGone = states.value[getUint(rows.order, until - 1)] === 0;
    const gone = isGone ? getStep(until - 1) : data.length;
    return { part, what, field, from, until, appears: getStep(from), gone };
  }

  function add(state: SnapshotBuilder, slot: Slot, position: number): void {
    const ref = getUint(states.value, getUint(rows.order, position));
    state.recordStep(getStep(position));
    if (ref !== 0) state.add(slot, valueOf(ref));
  }

  /** Returns the position of the last change at or before an event. Such a change must exist. */
  function lastBefore({ from, until }: Slot, event: number): number {
    let low = from + 1;
    let high = until;
    while (low < high) {
      const middle = (low + high) >> 1;
      if (getStep(middle) <= event) low = middle + 1;
      else high = middle;
    }
    return low - 1;
  }
}

/**
 * Lists every state change of every state machine, in step order.
 * @param fields context fields whose changes are included too
 */
export function listMachineChanges(
  data: TraceData,
  fields: ReadonlySet<string> = new Set(),
): MachineChange[] {
  const { states } = data;
  const { valueOf } = openDecoders(data);
  const names = states.fields.map(parseSlotName);
  const changes: MachineChange[] = [];
  states.slot.forEach((slot, row) => {
    const { part = '', what, field = '' } = names[slot] ?? {};
    if (what !== 'value' && !(what === 'context' && fields.has(field))) return;
    const ref = getUint(states.value, row);
    const value = ref === 0 ? null : valueOf(ref);
    const lane = getUint(states.node, slot);
    const change = { step: getUint(states.step, row), lane, part, field, value };
    changes.push(ref === 0 ? { ...change, isRemoved: true } : change);
  });
  return changes;
}

/** The parsed name of a slot in the state table. */
export interface FieldName {
  readonly part: string;
  /** `value`, `durable`, `context` or `timers`. */
  readonly what: string;
  readonly field: string;
}

/** The slot's changes are at positions `from` to `until - 1` of the rows sorted by slot. */
interface Slot extends FieldName {
  readonly from: number;
  readonly until: number;
  /** The step that first set the field. */
  readonly appears: number;
  /** The step that removed the field permanently, or the trace's length. */
  readonly gone: number;
}

/**
 * Parses a slot name: `timers`, a part with `value` or `durable`, or a part with `context` and a
 * field.
 */
export function parseSlotName(name: string): FieldName {
  if (name === 'timers') return { part: '', what: name, field: '' };
  const [part = '', what = '', ...field] = name.split(FIELD_SEPARATOR);
  return { part, what, field: field.join(FIELD_SEPARATOR) };
}

/** Sorts the rows by slot, keeping their order. Slot s begins at position `starts[s]`. */
function sortBySlot({ slot, fields }: StateTable) {
  const starts = new Uint32Array(fields.length + 1);
  slot.forEach((one) => (starts[one + 1] = getUint(starts, one + 1) + 1));
  for (let i = 0; i < fields.length; i++)
    starts[i + 1] = getUint(starts, i + 1) + getUint(starts, i);
  const free = starts.slice();
  const order = new Uint32Array(slot.length);
  slot.forEach((one, row) => {
    const position = getUint(free, one);
    order[position] = row;
    free[one] = position + 1;
  });
  return { order, starts };
}

interface OpenPart {
  readonly name: string;
  value: Json;
  readonly context: Record<string, Json>;
  durable: Json;
}

/** Assembles a node state field by field. */
class SnapshotBuilder {
  private step = -1;
  private timers: readonly string[] = [];
  private readonly parts = new Map<string, OpenPart>();

  recordStep(step: number): void {
    if (step > this.step) this.step = step;
  }

  add(slot: FieldName, value: Json): void {
    if (slot.what === 'timers') {
      this.timers = value as readonly string[];
      return;
    }
    const part = this.partOf(slot.part);
    if (slot.what === 'value') part.value = value;
    else if (slot.what === 'durable') part.durable = value;
    else part.context[slot.field] = value;
  }

  build(): NodeSnapshot | null {
    const { step, timers } = this;
    return step < 0 ? null : { step, parts: [...this.parts.values()], timers };
  }

  private partOf(name: string): OpenPart {
    const known = this.parts.get(name);
    if (known) return known;
    const part: OpenPart = { name, value: null, context: {}, durable: null };
    this.parts.set(name, part);
    return part;
  }
}
