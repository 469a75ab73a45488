/** Recording of node states as field-level changes from the previous state. */
import { assert } from '../../base/assert.ts';
import type { Json } from '../../base/json.ts';
import type { NodeId } from '../../base/names.ts';
import type { NodeReading, PartReading } from '../../kernel/events/recorder.ts';
import { FIELD_SEPARATOR, type NodeInfo, type StateTable } from '../columns.ts';
import { NarrowColumn, words, type ReadColumn } from './growable.ts';
import type { Values } from './values.ts';

/** A field of a node. */
interface Slot {
  readonly number: number;
  value: Json | undefined;
  /** 0 while the field is absent. */
  ref: number;
  /** Number of the last reading that contained the field. */
  seen: number;
}

interface Part {
  readonly name: string;
  readonly value: Slot;
  readonly durable: Slot;
  readonly fields: Map<string, Slot>;
  context: PartReading['context'];
  /** Number of context fields that are present. */
  present: number;
  /** Number of the last reading that contained the part, or 0 while the part is absent. */
  seen: number;
}

interface Node {
  readonly lane: number;
  readonly parts: Map<string, Part>;
  /** The parts that currently exist. Instances can be opened and closed. */
  readonly present: Set<Part>;
  readonly timers: Slot;
  /** The timers of its last reading, unsorted. */
  armed: readonly string[] | null;
  /** The step of its last reading. */
  last: number;
}

export class StateChanges {
  private readonly fields: string[] = [];
  private readonly lanes: number[] = [];
  private readonly step = words();
  private readonly slot = new NarrowColumn();
  private readonly value = words();
  private readonly nodes = new Map<NodeId, Node>();
  private readings = 0;
  /** The step that is being recorded. */
  private now = 0;

  constructor(
    private readonly infos: readonly NodeInfo[],
    private readonly values: Values,
  ) {}

  settled(step: number, reading: NodeReading): void {
    this.now = step;
    this.readings++;
    const node = this.nodes.get(reading.name) ?? this.newNode(reading.name);
    if (step < node.last) this.reassignNestedChanges(step, node);
    node.last = step;
    for (const part of reading.parts) this.readPart(node, part);
    if (node.present.size > reading.parts.length) this.dropParts(node);
    const timers = reading.timers();
    if (isSameList(node.armed, timers)) return;
    node.armed = [...timers];
    this.set(node.timers, timers.toSorted());
  }

  finish(read: ReadColumn = 'finish'): StateTable {
    return {
      fields: [...this.fields],
      node: Uint16Array.from(this.lanes),
      step: this.step[read](),
      slot: this.slot[read](),
      value: this.value[read](),
    };
  }

  /**
   * Reassigns the changes of nested steps to the outer step, which finishes after them. A step is
   * nested if, for example, it starts an instance that the outer step opened.
   */
  private reassignNestedChanges(step: number, { lane }: Node): void {
    for (let row = this.step.length - 1; row >= 0 && this.step.at(row) > step; row--) {
      if (this.lanes[this.slot.at(row)] === lane) this.step.put(row, step);
    }
  }

  private readPart(node: Node, reading: PartReading): void {
    const part = node.parts.get(reading.name) ?? this.newPart(node, reading.name);
    if (part.seen === 0) node.present.add(part);
    part.seen = this.readings;
    this.set(part.value, reading.value);
    // Read the context before the durable state, so that lists in both are already interned.
    if (part.context !== reading.context) this.readContext(node, part, reading.context);
    this.set(part.durable, reading.durable);
  }

  private readContext(node: Node, part: Part, context: PartReading['context']): void {
    part.context = context;
    let present = 0;
    for (const field of Object.keys(context)) {
      const value = context[field];
      if (value === undefined) continue;
      const slot = part.fields.get(field) ?? this.newField(node, part, field);
      if (slot.ref === 0) part.present++;
      slot.seen = this.readings;
      this.set(slot, value);
      present++;
    }
    if (part.present === present) return;
    for (const slot of part.fields.values()) if (slot.seen !== this.readings) this.drop(slot);
    part.present = present;
  }

  private set(slot: Slot, value: Json): void {
    if (slot.value === value) return;
    const ref = this.values.ref(value, slot.value);
    slot.value = value;
    if (ref !== slot.ref) this.change(slot, ref);
  }

  private dropParts(node: Node): void {
    for (const part of node.present) {
      if (part.seen === this.readings) continue;
      node.present.delete(part);
      part.context = EMPTY_CONTEXT;
      part.present = 0;
      part.seen = 0;
      for (const slot of [part.value, part.durable, ...part.fields.values()]) this.drop(slot);
    }
  }

  private drop(slot: Slot): void {
    if (slot.ref === 0) return;
    slot.value = undefined;
    this.change(slot, 0);
  }

  private change(slot: Slot, ref: number): void {
    slot.ref = ref;
    this.step.push(this.now);
    this.slot.push(slot.number);
    this.value.push(ref);
  }

  private newNode(name: NodeId): Node {
    const lane = this.infos.findIndex((info) => info.name === name);
    assert(lane >= 0, `the node ${name} is in the trace`);
    const timers = this.newSlot(lane, 'timers');
    const node: Node = {
      lane,
      parts: new Map(),
      present: new Set(),
      timers,
      armed: null,
      last: -1,
    };
    this.nodes.set(name, node);
    return node;
  }

  private newPart({ lane, parts }: Node, name: string): Part {
    const value = this.newSlot(lane, [name, 'value'].join(FIELD_SEPARATOR));
    const durable = this.newSlot(lane, [name, 'durable'].join(FIELD_SEPARATOR));
    const empty = { fields: new Map(), context: EMPTY_CONTEXT, present: 0, seen: 0 };
    const part: Part = { name, value, durable, ...empty };
    parts.set(name, part);
    return part;
  }

  private newField({ lane }: Node, part: Part, field: string): Slot {
    const slot = this.newSlot(lane, [part.name, 'context', field].join(FIELD_SEPARATOR));
    part.fields.set(field, slot);
    return slot;
  }

  private newSlot(lane: number, field: string): Slot {
    this.lanes.push(lane);
    return { number: this.fields.push(field) - 1, value: undefined, ref: 0, seen: 0 };
  }
}

const EMPTY_CONTEXT: PartReading['context'] = {};

function isSameList(a: readonly string[] | null, b: readonly string[]): boolean {
  return a !== null && a.length === b.length && b.every((item, i) => item === a[i]);
}
