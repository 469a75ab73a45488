/** Descriptions of events as the arrows and notes of a sequence diagram, before escaping. */
import { getFields, isObject } from '../../../base/text/fields.ts';
import type { Json } from '../../../base/json.ts';
import { formatShortData, formatWithFields } from '../../../conventions/packed.ts';
import { formatTime } from '../../../base/time.ts';
import type { Partition } from '../../../network/partitions.ts';
import { readAnnotation } from '../../../trace/annotation-columns.ts';
import { getContent } from '../../../trace/annotations.ts';
import { describeWithoutTime } from '../../../trace/words/describe-event.ts';
import { FAULT_EVENTS } from '../../../trace/faults/descriptors.ts';
import { isFaultEvent } from '../../../trace/faults/event-kinds.ts';
import type { Operation } from '../../../trace/spans.ts';
import type { DisplayEvent, Trace } from '../../../trace/trace.ts';
import type { IndexedTrace } from './select.ts';
import { describeFact } from '../../../trace/words/facts.ts';

export const MAX_LABEL = 70;

/** A lane, or in a history the object that has this key. */
export type Participant = number | string;

export interface Statement {
  /** Absent for a note. */
  readonly arrow?: '->>' | '-->>' | '-x' | '--x' | '-)';
  /** The two ends of an arrow, or the lane of a note. A note about the network has none. */
  readonly between: readonly Participant[];
  readonly text: string;
  /** Follows the text even if that is shortened: "lost". */
  readonly remark?: string;
}

export function describeEvent(indexed: IndexedTrace, index: number): Statement {
  const { trace, operations } = indexed;
  const event = trace.event(index);
  const operation = operations.get(index);
  if (operation) return describeOperation(trace, operation, index === operation.begun);
  if (event.kind === 'send' || event.kind === 'deliver' || event.kind === 'lose') {
    return describeMessage(trace, event);
  }
  const lane = trace.lane(index);
  const text = event.kind === 'fact' ? describeFact(event, trace.data.guide) : describeOther(event);
  return { between: lane < 0 ? [] : [lane], text };
}

function describeOperation(trace: Trace, operation: Operation, isBegin: boolean): Statement {
  const { lane, name, key, args, begun, ended, outcome, value, error } = operation;
  const content = getContent(trace.data);
  const reason = error === '' ? '' : `: ${error}`;
  if (content === 'spans') {
    const length = outcome === 'info' ? '' : formatTime(trace.at(ended) - trace.at(begun));
    const failure = outcome === 'fail' ? `, failed${reason}` : '';
    const moved = readAnnotation(trace.data, begun).moved ? ', moved for clock skew' : '';
    return { between: [lane], text: name, remark: `${length || 'no duration'}${failure}${moved}` };
  }
  const values = Object.values(args).map((one) => formatShortData(one));
  const isSwap = name === 'cas' && 'from' in args && 'to' in args;
  const swap = [args['from'] ?? null, args['to'] ?? null].map((one) => formatShortData(one));
  const call = `${name} ${isSwap ? swap.join(' → ') : values.join(', ')}`.trimEnd();
  const hasResult = value !== null || values.length === 0;
  const returned = hasResult ? `returns ${formatShortData(value)}` : 'ok';
  const result = { ok: returned, fail: `fails${reason}`, info: `outcome unknown${reason}` }[
    outcome
  ];
  if (content === 'history') {
    if (isBegin) return { arrow: '->>', between: [lane, key], text: call };
    const arrow = outcome === 'info' ? '--x' : '-->>';
    // A transaction's label has its steps with their results, which would not fit after the call.
    const steps = name === 'txn' && outcome === 'ok' && readAnnotation(trace.data, begun).label;
    return { arrow, between: [key, lane], text: steps || `${call}: ${result}` };
  }
  const keyed = key === '' || Object.values(args).includes(key) ? call : `${call} on key ${key}`;
  return { between: [lane], text: isBegin ? `calls ${keyed}` : `${name}: ${result}` };
}

function describeMessage(trace: Trace, event: DisplayEvent): Statement {
  const { index, kind, cause, why, copy } = event;
  const lane = trace.lane(index);
  const peer = trace.peerLane(index);
  const sent = kind === 'send' || cause < 0 ? index : cause;
  const isEntry = getContent(trace.data) === 'log' && trace.cause(sent) >= 0;
  const text = isEntry ? describeOther(trace.event(trace.cause(sent))) : formatPayload(event);
  if (kind === 'send') return { arrow: '-)', between: [lane, peer], text, remark: 'in flight' };
  if (peer < 0)
    return { between: [lane], text: `${kind === 'lose' ? 'lost' : 'receives'} ${text}` };
  const between = [peer, lane];
  if (kind === 'lose') {
    const remark = why === 'you' ? 'dropped by hand' : `lost${why === '' ? '' : `: ${why}`}`;
    return { arrow: '-x', between, text, remark };
  }
  const arrow = isReply(trace, sent, index) ? '-->>' : '->>';
  return { arrow, between, text, ...(copy > 0 ? { remark: 'duplicate' } : {}) };
}

/** A reply goes to a span's parent, names its request, or has the name of a reply. */
function isReply(trace: Trace, sent: number, delivered: number): boolean {
  const parents = trace.data.annotations?.parent;
  const content = getContent(trace.data);
  if (content === 'spans') return parents?.[parents[sent] ?? -1] === parents?.[delivered];
  if (content === 'log') return false;
  const { data, type } = trace.event(sent);
  return 'in_reply_to' in getFields(data) || /(?:reply|response|_ok)$/i.test(type);
}

/** Maelstrom's bodies repeat the type, and number their messages. */
const ENVELOPE = new Set(['msg_id', 'in_reply_to']);

function formatPayload(event: DisplayEvent): string {
  const { type, data, short = type } = { short: undefined, ...(event.said ?? event) };
  if (!isObject(data)) return data === null ? short : `${short} ${formatShortData(data)}`;
  const isShown = ([field, value]: [string, Json]): boolean =>
    field === 'type' ? value !== event.type : !ENVELOPE.has(field);
  const fields = Object.entries(data).filter(isShown);
  const text = formatWithFields(short, Object.fromEntries(fields));
  if (text.length <= MAX_LABEL) return text;
  // The end is cut off, so the short fields go first.
  const measure = ([field, value]: [string, Json]) => field.length + formatShortData(value).length;
  return formatWithFields(
    short,
    Object.fromEntries(fields.toSorted((a, b) => measure(a) - measure(b))),
  );
}

function describeOther(event: DisplayEvent): string {
  const { kind, data } = event;
  if (kind === 'note') return typeof data === 'string' ? data : formatShortData(data);
  // The recording's reader and the network have validated a partition's data.
  const partition = isObject(data) && 'type' in data ? (data as unknown as Partition) : null;
  if (kind === 'partition' && partition) return `partition: ${describePartition(partition)}`;
  if (kind === 'heal' && partition) return `partition heals: ${describePartition(partition)}`;
  const hasData = isFaultEvent(kind) && FAULT_EVENTS[kind].sequenceDiagram === 'with data';
  const text = hasData ? event.text : '';
  return describeWithoutTime({ ...event, text });
}

function describePartition(partition: Partition): string {
  const formatSides = (sides: readonly (readonly string[])[]): string =>
    sides.map((side) => side.join(', ')).join(' | ');
  switch (partition.type) {
    case 'groups':
      return formatSides(partition.groups);
    case 'oneWay':
      return `${partition.from.join(', ')} cannot reach ${partition.to.join(', ')}`;
    case 'isolate':
      return `${partition.node} is isolated`;
    case 'bridge':
      return `${formatSides(partition.sides)}, with ${partition.node} as a bridge`;
    default:
      return `majorities on the ring ${partition.ring.join(', ')}`;
  }
}
