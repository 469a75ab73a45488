/**
 * Defaults for the fields that an event of a recording omits. The writer and the reader both use
 * this module, event by event, so the reader fills in exactly what the writer omits.
 */
import { isInTransit, type EventKind, type TraceEvent } from '../../trace/event.ts';
import { formatPlace } from '../../trace/places.ts';

/** Fields that a message event inherits from its `send`, and an `end` from its `begin`. */
export type Inherited = Pick<
  TraceEvent,
  'part' | 'peer' | 'peerPart' | 'type' | 'request' | 'data' | 'text'
>;

const NOTHING: Inherited = {
  part: '',
  peer: '',
  peerPart: '',
  type: '',
  request: '',
  data: null,
  text: '',
};

/** True for the kinds of event that happen to a message after it is sent. */
export function isCarried(kind: EventKind): boolean {
  return kind === 'deliver' || isInTransit(kind);
}

export class Defaults {
  /** `begin` events by node and part, up to the last operation that has not ended. */
  private readonly begun = new Map<string, TraceEvent[]>();
  private readonly ended = new Set<number>();
  /** Next sequence number, by counter key. */
  private readonly counts = new Map<string, number>();
  /** Number of operations that ended with an unknown outcome, by node. */
  private readonly unknown = new Map<string, number>();

  /** Returns the `send` of a message event, or the `begin` of an `end`. */
  findSource(
    { kind, node, part }: Pick<TraceEvent, 'kind' | 'node' | 'part'>,
    cause: TraceEvent | undefined,
  ): TraceEvent | null {
    if (isCarried(kind)) return cause?.kind === 'send' ? cause : null;
    if (kind !== 'end') return null;
    if (cause?.kind === 'begin') return cause;
    const begun = this.begun.get(formatPlace(node, part)) ?? [];
    while (this.ended.has(begun.at(-1)?.index ?? -1)) begun.pop();
    return begun.at(-1) ?? null;
  }

  inherited(kind: EventKind, source: TraceEvent | null): Inherited {
    if (!source) return NOTHING;
    const { type, request } = source;
    if (kind === 'end') return { ...NOTHING, type, request };
    const { node: peer, part: peerPart, peerPart: part } = source;
    const said = kind === 'delay' ? NOTHING : source;
    return { part, peer, peerPart, type, request, data: said.data, text: said.text };
  }

  /** Returns the event's sequence number among events with the same counter key, from 0. */
  getSequenceNumber(event: Counted, source: TraceEvent | null): number {
    return source?.n ?? this.counts.get(countedAs(event)) ?? 0;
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
    const counted = countedAs(event);
    if (counted !== '') this.counts.set(counted, n + 1);
    if (kind === 'begin') this.begin(event);
    if (kind !== 'end') return;
    if (why === 'info') this.unknown.set(node, this.getProcess(node) + 1);
    if (source) this.ended.add(source.index);
  }

  private begin(event: TraceEvent): void {
    const place = formatPlace(event.node, event.part);
    const begun = this.begun.get(place);
    if (begun) begun.push(event);
    else this.begun.set(place, [event]);
  }
}

type Counted = Pick<TraceEvent, 'kind' | 'node' | 'part' | 'peer' | 'peerPart' | 'type'>;

/** Returns the key of the counter that numbers this event, or '' if the event is not numbered. */
function countedAs({ kind, node, part, peer, peerPart, type }: Counted): string {
  switch (kind) {
    case 'send':
      return `send ${formatPlace(node, formatPlace(peer, type))}`;
    case 'begin':
      return `begin ${node}`;
    case 'timerSet':
    case 'take':
      return `${kind} ${formatPlace(node, part)}/${peerPart}/${type}`;
    default:
      return '';
  }
}
