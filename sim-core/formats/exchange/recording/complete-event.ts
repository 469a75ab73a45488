/** Conversion of a recording's event to a trace event, with omitted fields filled in. */
import { canonical, type Json } from '../../../base/json.ts';
import type { Instant } from '../../../base/time.ts';
import type { EventKind, TraceEvent } from '../../../trace/event.ts';
import type { Fields } from '../../../base/text/fields.ts';
import type { Defaults, InheritedFields } from './defaults.ts';

/** An event's position in the ordered trace. */
export interface EventPosition {
  readonly index: number;
  readonly at: Instant;
  /** Index of the event that caused this one, or -1. */
  readonly cause: number;
  /** The causing event, if it is a `send` or a `begin`. */
  readonly source: TraceEvent | undefined;
}

export function completeEvent(
  fields: Fields,
  position: EventPosition,
  defaults: Defaults,
): TraceEvent {
  const { index, at, cause } = position;
  const kind = fields['kind'] as EventKind;
  const node = textOr(fields['node'], '');
  const origin = { kind, node, part: textOr(fields['part'], '') };
  const source = defaults.findSource(origin, position.source);
  const inherited = defaults.inherited(kind, source);
  const route = {
    kind,
    node,
    part: textOr(fields['part'], inherited.part),
    peer: textOr(fields['peer'], inherited.peer),
    peerPart: textOr(fields['peerPart'], inherited.peerPart),
    type: textOr(fields['type'], inherited.type),
  };
  const { data, text } = readPayload(fields, { kind, node, inherited }, defaults);
  // Spreading `route` and the payload is slow for a large recording.
  const event = {
    index,
    at,
    kind,
    node,
    part: route.part,
    peer: route.peer,
    peerPart: route.peerPart,
    type: route.type,
    cause,
    n: numberOr(fields['n'], defaults.getSequenceNumber(route, source)),
    copy: numberOr(fields['copy'], 0),
    request: textOr(fields['request'], inherited.request),
    why: textOr(fields[kind === 'end' ? 'outcome' : 'why'], ''),
    data,
    text,
  };
  defaults.record(event, source);
  return event;
}

interface PayloadContext {
  readonly kind: EventKind;
  readonly node: string;
  readonly inherited: InheritedFields;
}

function readPayload(
  fields: Fields,
  { kind, node, inherited }: PayloadContext,
  defaults: Defaults,
): Pick<TraceEvent, 'data' | 'text'> {
  const { key = '', args = {}, value, error, data } = fields;
  if (kind === 'begin') {
    return withText({ process: numberOr(fields['process'], defaults.getProcess(node)), key, args });
  }
  if (kind === 'end') {
    if (value === undefined && !error) return NO_RESULT;
    return withText({ ...(value === undefined ? {} : { value }), ...(error ? { error } : {}) });
  }
  if (data === undefined) return { data: inherited.data, text: inherited.text };
  return data === null ? { data, text: '' } : withText(data);
}

const NO_RESULT = withText({});

function withText(data: Json): Pick<TraceEvent, 'data' | 'text'> {
  return { data, text: canonical(data) };
}

function textOr(value: Json | undefined, fallback: string): string {
  return typeof value === 'string' ? value : fallback;
}

function numberOr(value: Json | undefined, fallback: number): number {
  return typeof value === 'number' ? value : fallback;
}
