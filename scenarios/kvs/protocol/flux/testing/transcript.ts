/**
 * Transcript format of the broker stories: each message with its sender, receiver and route, and
 * each input to a client.
 */
import { canonical, type Json } from '../../../../../sim-core/base/json.ts';
import type { NodeId } from '../../../../../sim-core/base/names.ts';
import type { Micros } from '../../../../../sim-core/base/time.ts';
import type { TraceEvent } from '../../../../../sim-core/kernel/events/event.ts';
import { errorName, type Header } from '../nodes/messages.ts';

/**
 * Formats an event as a transcript line. Returns no line if another line already covers the event.
 */
export function formatLine(event: TraceEvent, since: Micros): string[] {
  const text = describeEvent(event);
  if (text === null) return [];
  const millis = String(Math.round((event.at - since) / 1000)).padStart(5);
  return [`${millis}  ${text}`];
}

function describeEvent(event: TraceEvent): string | null {
  const { kind, node, peer, type, why, data } = event;
  switch (kind) {
    case 'send':
      return `${node} -> ${peer}  ${describeMessage(type, data)}`;
    case 'lose':
      return `${peer} -> ${node}  ✕ ${type} lost: ${why}`;
    case 'begin':
      return `${node}  [ ${type}`;
    case 'end':
      return `${node}  ] ${type} ${why} ${canonical(data)}`;
    case 'crash':
    case 'restart':
      return `${node}  ${kind}`;
    case 'linkDown':
      return `${node} -- ${peer}  broken`;
    case 'linkUp':
      return `${node} -- ${peer}  restored`;
    case 'blocked':
      return `${node}  ${event.part} is blocked`;
    case 'unblocked':
      return `${node}  ${event.part} resumes`;
    case 'note':
      return `${node}  # ${String(data)}`;
    case 'call':
      return event.peerPart === 'program' ? describeInput(node, type, data) : null;
    default:
      return null;
  }
}

function describeMessage(type: string, data: Json): string {
  const { msg, ...payload } = data as { readonly msg?: Header };
  const text = canonical(payload);
  if (!msg) return `${type} ${text}`;
  const { matchtag, nodeid, flags = [], route, errnum } = msg;
  const words = [
    nodeid === undefined ? '' : `to rank ${nodeid}`,
    matchtag === 0 ? '' : `#${matchtag}`,
    ...flags,
    errnum === undefined ? text : errorName(errnum),
    route.length === 0 ? '' : `(${route.join(' ')})`,
  ];
  return [type, ...words.filter((word) => word !== '')].join(' ');
}

/** Describes an input to a program. Results are skipped, since the operation's end shows them. */
function describeInput(node: NodeId, type: string, data: Json): string | null {
  if (type === 'result') return null;
  if (type !== 'response') return `${node} receives  ${type} ${canonical(data)}`;
  const { topic, errnum, payload } = data as {
    readonly topic: string;
    readonly errnum: number;
    readonly payload: Json;
  };
  return `${node} gets response  ${topic} ${errnum === 0 ? canonical(payload) : errorName(errnum)}`;
}
