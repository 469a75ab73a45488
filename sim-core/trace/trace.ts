/** Trace reader. Gives random access to events and node states without replaying the run. */
import { getUint } from '../base/checked.ts';
import { getFields } from '../base/text/fields.ts';
import type { NodeId } from '../base/names.ts';
import { parseLocation } from './locations.ts';
import type { Instant } from '../base/time.ts';
import type { Annotations } from './annotations.ts';
import type { NarrowArray, NodeInfo, TraceData } from './columns.ts';
import { openDecoders } from './decoders.ts';
import type { DetailReader } from './details.ts';
import { EVENT_KINDS, type EventKind, type TraceEvent } from './event.ts';
import { displayEvent, toOwnData, type DisplayMessage } from './display-message.ts';
import { openStates, type PartSnapshot, type StateAt } from './states.ts';

export type { NodeSnapshot, PartSnapshot } from './states.ts';

/** An event, with the display form of its message if the trace has a guide. */
export interface DisplayEvent extends TraceEvent {
  readonly said?: DisplayMessage;
  /** If the node's threads have separate lanes: the event's own thread and the peer thread. */
  readonly threads?: { readonly own: string; readonly other: string };
  /** Present if the trace has annotations. */
  readonly recorded?: RecordedContext;
}

interface RecordedContext extends Pick<Annotations, 'content' | 'isLogical'> {
  /** The name of the span that a message or a note belongs to, or the key of an `end`. */
  readonly subject: string;
}

export interface Trace {
  readonly data: TraceData;
  readonly length: number;
  readonly ends: Instant;
  /** Nodes in lane order. A node's lane is its index. */
  readonly nodes: readonly NodeInfo[];
  /** Returns the full event. Throws if the index is out of range. */
  event(index: number): DisplayEvent;
  kind(index: number): EventKind;
  at(index: number): Instant;
  cause(index: number): number;
  /** Returns an event's lane, or -1 for a network event. */
  lane(index: number): number;
  peerLane(index: number): number;
  type(index: number): string;
  copy(index: number): number;
  why(index: number): string;
  /** Events with the same request id have the same number. 0 means no request id. */
  requestNumber(index: number): number;
  /** Returns a node's state at this event, or null before the node starts. */
  readonly stateAt: StateAt;
  /** Returns the last event at or before a time, or -1 if there is none. */
  lastBefore(at: number): number;
}

export function openTrace(data: TraceData): Trace {
  const lanes = new Map<NodeId, number>(data.nodes.map(({ name }, lane) => [name, lane]));
  const places = data.places.map((place) => {
    const { node, part } = parseLocation(place);
    return { node, part, lane: lanes.get(node) ?? -1 };
  });
  const { details, valueOf } = openDecoders(data);
  const getLocation = (column: NarrowArray, index: number) => places[column[index] ?? 0] ?? NOWHERE;
  const kind = (index: number): EventKind => EVENT_KINDS[data.kind[index] ?? 0] ?? 'note';
  const detail = (index: number) => data.detail[index] ?? 0;
  const words = data.guide?.words;
  // The index of the states costs a pass over the whole run, and many readers need only events.
  let states: StateAt | undefined;
  const stateAt: StateAt = (lane, event) => (states ??= openStates(data, valueOf))(lane, event);
  const unfolded = data.nodes.map(({ group }) => data.guide?.unfolds?.includes(group) ?? false);
  /** The peer of a call between threads is the calling thread. */
  const getThreads = ({ node, part, peer, peerPart, cause }: TraceEvent, lane: number) => {
    if (part === '' || !unfolded[lane]) return {};
    const caller = getLocation(data.place, cause).part;
    return { threads: { own: part, other: peer === node ? peerPart || caller : '' } };
  };
  return {
    data,
    length: data.length,
    ends: data.ends,
    nodes: data.nodes,
    kind,
    at: (index) => (data.at[index] ?? 0) as Instant,
    cause: (index) => data.cause[index] ?? -1,
    lane: (index) => getLocation(data.place, index).lane,
    peerLane: (index) => getLocation(data.peer, index).lane,
    type: (index) => data.types[data.type[index] ?? 0] ?? '',
    copy: (index) => details.copy(detail(index)),
    why: (index) => details.why(detail(index)),
    requestNumber: (index) => details.requestNumber(detail(index)),
    event(index) {
      if (!(index >= 0 && index < data.length)) throw new RangeError(`no event ${index}`);
      const { node, part, lane } = getLocation(data.place, index);
      const peer = getLocation(data.peer, index);
      const { copy, request, why, data: payload, text } = details.all(detail(index), kind(index));
      const event: TraceEvent = {
        index,
        at: (data.at[index] ?? 0) as Instant,
        kind: kind(index),
        node,
        part,
        peer: peer.node,
        peerPart: peer.part,
        type: data.types[data.type[index] ?? 0] ?? '',
        cause: data.cause[index] ?? -1,
        n: data.n[index] ?? 0,
        copy,
        request,
        why,
        data: payload,
        text,
      };
      if (data.annotations)
        return Object.assign(event, { recorded: getRecorded(event, data, details) });
      const displayed = words ? { ...event, said: displayEvent(event, words) } : event;
      return { ...displayed, ...getThreads(event, lane) };
    },
    stateAt: words?.isLiteral ? hideRuntime(stateAt) : stateAt,
    lastBefore: (at) => upperBound(data.at, data.length, at) - 1,
  };
}

function getRecorded(event: TraceEvent, data: TraceData, details: DetailReader): RecordedContext {
  const { content, isLogical, parent } = data.annotations!;
  const hasKey = event.kind === 'end' && content !== 'spans' && event.cause >= 0;
  const span = event.kind === 'begin' ? -1 : (parent[event.index] ?? -1);
  const subject = hasKey
    ? getFields(details.all(data.detail[event.cause] ?? 0, 'begin').data)['key']
    : data.types[data.type[span] ?? -1];
  return { content, isLogical, subject: typeof subject === 'string' ? subject : '' };
}

/** Leaves only the user's own fields in the states of a user's protocol. */
function hideRuntime(stateAt: StateAt): StateAt {
  const hide = ({ context, durable, ...part }: PartSnapshot): PartSnapshot => ({
    ...part,
    context: getFields(toOwnData(context)),
    durable: toOwnData(durable),
    ...('$runtime' in context && { runtime: context['$runtime'] }),
  });
  return (lane, event) => {
    const state = stateAt(lane, event);
    return state && { ...state, parts: state.parts.map(hide) };
  };
}

const NOWHERE = { node: '', part: '', lane: -1 };

/** Returns the first index whose value is greater than `value`. */
function upperBound(values: TraceData['at'], length: number, value: number): number {
  let low = 0;
  let high = length;
  while (low < high) {
    const middle = (low + high) >> 1;
    if (getUint(values, middle) <= value) low = middle + 1;
    else high = middle;
  }
  return low;
}
