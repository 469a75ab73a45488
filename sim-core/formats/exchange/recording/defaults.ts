/**
 * Defaults for the fields that an event of a recording omits. The writer and the reader both use
 * this module, event by event, so the reader fills in exactly what the writer omits.
 */
import { isInTransit, type EventKind, type TraceEvent } from '../../../trace/event.ts';
import { formatLocation } from '../../../trace/locations.ts';

/** Fields that a message event inherits from its `send`, and an `end` from its `begin`. */
export type InheritedFields = Pick<
  TraceEvent,
  'part' | 'peer' | 'peerPart' | 'type' | 'request' | 'data' | 'text'
>;

const EMPTY: InheritedFields = {
  part: '',
  peer: '',
  peerPart: '',
  type: '',
  request: '',
  data: null,
  text: '',
};

/** True for the kinds of event that happen to a message after it is sent. */
export function isMessageEvent(kind: EventKind): boolean {
  return kind === 'deliver' || isInTransit(kind);
}

export class Defaults {
  /** `begin` events by node and part, up to the last operation that has not ended. */
  private readonly begun = new Map<string, TraceEvent[]>();
  private readonly ended = new Set<number>();
  private readonly counters: Counter = { next: 0 };
  /** Number of operations that ended with an unknown outcome, by node. */
  private readonly unknown = new Map<string, number>();

  /** Returns the `send` of a message event, or the `begin` of an `end`. */
  findSource(
    { kind, node, part }: Pick<TraceEvent, 'kind' | 'node' | 'part'>,
    cause: TraceEvent | undefined,
  ): TraceEvent | null {
    if (isMessageEvent(kind)) return cause?.kind === 'send' ? cause : null;
    if (kind !== 'end') return null;
    if (cause?.kind === 'begin') return cause;
    const begun = this.begun.get(formatLocation(node, part)) ?? [];
    while (this.ended.has(begun.at(-1)?.index ?? -1)) begun.pop();
    return begun.at(-1) ?? null;
  }

  inherited(kind: EventKind, source: TraceEvent | null): InheritedFields {
    if (!source) return EMPTY;
    const { type, request } = source;
    if (kind === 'end')
      return { part: '', peer: '', peerPart: '', type, request, data: null, text: '' };
    const { node: peer, part: peerPart, peerPart: part } = source;
    const payload = kind === 'delay' ? EMPTY : source;
    return { part, peer, peerPart, type, request, data: payload.data, text: payload.text };
  }

  /** Returns the event's sequence number among events with the same counter key, from 0. */
  getSequenceNumber(event: CountedFields, source: TraceEvent | null): number {
    return source?.n ?? this.findCounter(event)?.next ?? 0;
  }

  /** Returns the process number, which increases after each operation with an unknown outcome. */
  getProcess(node: string): number {
    return this.unknown.get(node) ?? 0;
  }

  /** Operations that have not ended. */
  get unfinished(): readonly TraceEvent[] {
    const begun = [...this.begun.values()].flat();
    return begun.filter(({ index }) => !this.ended.has(index)).sort((a, b) => a.index - b.index);
  }

  /** Records a completed event. */
  record(event: TraceEvent, source: TraceEvent | null): void {
    const { kind, node, why, n } = event;
    const counter = this.findCounter(event);
    if (counter) counter.next = n + 1;
    if (kind === 'begin') this.begin(event);
    if (kind !== 'end') return;
    if (why === 'info') this.unknown.set(node, this.getProcess(node) + 1);
    if (source) this.ended.add(source.index);
  }

  /** Returns null if the event is not numbered. */
  private findCounter(event: CountedFields): Counter | null {
    const key = getCounterKey(event);
    let counter = this.counters;
    for (const name of key) {
      const inner = (counter.inner ??= new Map<string, Counter>());
      counter = inner.get(name) ?? inner.set(name, { next: 0 }).get(name)!;
    }
    return key.length > 0 ? counter : null;
  }

  private begin(event: TraceEvent): void {
    const key = formatLocation(event.node, event.part);
    const begun = this.begun.get(key);
    if (begun) begun.push(event);
    else this.begun.set(key, [event]);
  }
}

type CountedFields = Pick<TraceEvent, 'kind' | 'node' | 'part' | 'peer' | 'peerPart' | 'type'>;

/** A tree of counters. Walking it is much faster than hashing a concatenated key for each event. */
interface Counter {
  next: number;
  inner?: Map<string, Counter>;
}

/** Returns the key of the counter that numbers this event. It is empty if there is none. */
function getCounterKey({ kind, node, part, peer, peerPart, type }: CountedFields): string[] {
  switch (kind) {
    case 'send':
      return [kind, node, peer, type];
    case 'begin':
      return [kind, node];
    case 'timerSet':
    case 'take':
      return [kind, `${formatLocation(node, part)}/${peerPart}/${type}`];
    default:
      return [];
  }
}
