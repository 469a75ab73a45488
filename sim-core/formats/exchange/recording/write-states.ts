/** Serialisation of each event's state changes as fields of a recording. */
import { canonical, type Json } from '../../../base/json.ts';
import type { TraceEvent } from '../../../trace/event.ts';
import { parseSlotName, type FieldName } from '../../../trace/states.ts';
import { openTexts } from '../../../trace/texts.ts';
import type { PartSnapshot, Trace } from '../../../trace/trace.ts';
import { formatObject, type Field } from './json-fields.ts';
import { openValues } from '../../../trace/open-values.ts';

type Format = (value: Json) => string;

export class StateWriter {
  private readonly names: readonly FieldName[];
  /** Rows of the state table that each event wrote. */
  private readonly rows = new Map<number, number[]>();
  /** Current value of each slot. */
  private readonly held: Uint32Array;
  private readonly valueOf: (ref: number) => Json;
  /** A user's objects keep the order of their keys. */
  private readonly format: Format;

  constructor(private readonly trace: Trace) {
    const { data } = trace;
    this.names = data.states.fields.map(parseSlotName);
    this.held = new Uint32Array(this.names.length);
    this.valueOf = openValues(data, openTexts(data.texts));
    this.format = data.guide?.words?.isLiteral ? JSON.stringify : canonical;
    data.states.step.forEach((_, row) => {
      const event = this.findEvent(row);
      const known = this.rows.get(event);
      if (known) known.push(row);
      else this.rows.set(event, [row]);
    });
  }

  /** Returns an event's state fields. Must be called for events in order. */
  serialize(event: TraceEvent): readonly Field[] {
    const slots = this.applyChanges(event.index);
    if (event.kind === 'crash') return this.serializeSurvivors(event, slots);
    if (slots.length === 0) return [];
    const parts = new Map<string, PartChange>();
    const fields: Field[] = [];
    for (const { slot, before, after } of slots) {
      const name = this.names[slot];
      if (name === undefined) continue;
      if (name.what === 'timers') {
        if (before !== 0 || !this.isEmpty(after)) fields.push(['timers', this.formatValue(after)]);
        continue;
      }
      const part = parts.get(name.part) ?? new PartChange();
      parts.set(name.part, part);
      part.record(name, before, after === 0 ? null : this.formatValue(after));
    }
    return [...partFields(event, parts, fields.length > 0), ...fields];
  }

  /**
   * Returns the event on the changed node that a change belongs to. The trace may record the change
   * at another node's event if threads on several nodes resume at once, for example when full links
   * get space again.
   */
  private findEvent(row: number): number {
    const { step, slot, node } = this.trace.data.states;
    const lane = node[slot[row] ?? 0] ?? 0;
    let event = step[row] ?? 0;
    while (event > 0 && this.trace.lane(event) !== lane) event--;
    return event;
  }

  /** A crash clears all state, so the surviving state is written again in full. */
  private serializeSurvivors(
    { node, index }: TraceEvent,
    slots: readonly Change[],
  ): readonly Field[] {
    const lane = this.trace.nodes.findIndex(({ name }) => name === node);
    const { parts = [], timers = [] } = this.trace.stateAt(lane, index) ?? {};
    const survivors = parts.map((part): Field => [
      part.name,
      formatObject(serializePart(part, this.format)),
    ]);
    const isFirst = slots.some(
      ({ before, slot }) => before === 0 && this.names[slot]?.what === 'timers',
    );
    return [
      ...(survivors.length > 0 || isFirst ? [['states', formatObject(survivors)] as const] : []),
      ...(timers.length > 0 ? [['timers', canonical(timers)] as const] : []),
    ];
  }

  /** Returns the slots that an event changed, in the order in which the slots were created. */
  private applyChanges(event: number): readonly Change[] {
    const { slot: slots, value } = this.trace.data.states;
    const after = new Map<number, number>();
    for (const row of this.rows.get(event) ?? []) after.set(slots[row] ?? 0, value[row] ?? 0);
    const changes = [...after].map(([slot, is]) => ({
      slot,
      before: this.held[slot] ?? 0,
      after: is,
    }));
    for (const { slot, after } of changes) this.held[slot] = after;
    return changes.filter(({ before, after }) => before !== after).sort((a, b) => a.slot - b.slot);
  }

  private formatValue(ref: number): string {
    return this.format(this.valueOf(ref));
  }

  private isEmpty(ref: number): boolean {
    return this.formatValue(ref) === '[]';
  }
}

/** A slot with references to its old and new values. 0 means no value. */
interface Change {
  readonly slot: number;
  readonly before: number;
  readonly after: number;
}

class PartChange {
  private isNew = false;
  private isOver = false;
  private state: string | null = null;
  private disk: string | null = null;
  private readonly variables: Field[] = [];
  private readonly gone: string[] = [];

  /** @param text the new value, or null if it was removed */
  record({ what, field }: FieldName, was: number, text: string | null): void {
    if (what === 'context') {
      if (text === null) this.gone.push(field);
      else this.variables.push([field, text]);
    } else if (what === 'value') {
      this.isNew = was === 0;
      this.isOver = text === null;
      if (!(this.isNew && text === '""')) this.state = text;
    } else if (!(this.isNew && text === 'null')) this.disk = text;
  }

  /** The changed fields, or null if the part was removed. */
  get fields(): readonly Field[] | null {
    if (this.isOver) return null;
    const { state, variables, gone, disk } = this;
    return [
      ...(state === null ? [] : [['state', state] as const]),
      ...(variables.length === 0 ? [] : [['variables', formatObject(variables)] as const]),
      ...(gone.length === 0 ? [] : [['gone', JSON.stringify(gone)] as const]),
      ...(disk === null ? [] : [['disk', disk] as const]),
    ];
  }
}

/** Uses the event's own state fields if only its part changed, and `states` otherwise. */
function partFields(
  { part }: TraceEvent,
  parts: ReadonlyMap<string, PartChange>,
  hasFields: boolean,
): readonly Field[] {
  const partChange = parts.size === 1 ? parts.get(part)?.fields : null;
  if (partChange && partChange.length > 0) return partChange;
  if (parts.size === 0 && hasFields) return [];
  const partEntries = [...parts].map(([name, { fields }]): Field => {
    return [name, fields === null ? 'null' : formatObject(fields)];
  });
  return [['states', formatObject(partEntries)]];
}

function serializePart(
  { value, context, durable }: PartSnapshot,
  format: Format,
): readonly Field[] {
  const variables = Object.entries(context);
  return [
    ...(value === '' ? [] : [['state', canonical(value)] as const]),
    ...(variables.length === 0
      ? []
      : [
          [
            'variables',
            formatObject(variables.map(([name, held]) => [name, format(held)])),
          ] as const,
        ]),
    ...(durable === null ? [] : [['disk', format(durable)] as const]),
  ];
}
