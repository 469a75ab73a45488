/**
 * The values of fields that an event of a recording leaves out. Writer and reader both ask here,
 * event by event, so that what the one leaves out the other fills in.
 */
import { isInTransit, type EventKind, type TraceEvent } from '../../trace/event.ts';
import { formatPlace } from '../../trace/places.ts';

/** What the end of a message takes from its sending, and that of an operation from its call. */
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

/** Kinds of what happens to a message after it was sent. */
export function isCarried(kind: EventKind): boolean {
  return kind === 'deliver' || isInTransit(kind);
}

export class Defaults {
  /** By node and part: its operations up to the last that has not ended. */
  private readonly begun = new Map<string, TraceEvent[]>();
  private readonly ended = new Set<number>();
  /** How many there were of what is counted, by what it is. */
  private readonly counts = new Map<string, number>();
  /** By node: operations that ended without a known outcome. */
  private readonly unknown = new Map<string, number>();

  /** The event that this one ends: the sending of its message, the call of its operation. */
  sourceOf(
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

  /** Its number among those of its kind, from 0. */
  numberOf(event: Counted, source: TraceEvent | null): number {
    return source?.n ?? this.counts.get(countedAs(event)) ?? 0;
  }

  /** A client goes on as a new process after an operation without a known outcome. */
  processOf(node: string): number {
    return this.unknown.get(node) ?? 0;
  }

  /** Operations that have not ended. */
  get unfinished(): readonly TraceEvent[] {
    const begun = [...this.begun.values()].flat();
    return begun.filter(({ index }) => !this.ended.has(index)).sort((a, b) => a.index - b.index);
  }

  /** Takes an event in, once it is complete. */
  see(event: TraceEvent, source: TraceEvent | null): void {
    const { kind, node, why, n } = event;
    const counted = countedAs(event);
    if (counted !== '') this.counts.set(counted, n + 1);
    if (kind === 'begin') this.begin(event);
    if (kind !== 'end') return;
    if (why === 'info') this.unknown.set(node, this.processOf(node) + 1);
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

/** Events with the same key are numbered one by one; '' for those that are not numbered. */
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
