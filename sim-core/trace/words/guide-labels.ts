/** The labels that a guide's templates give a message. */
import { getFields } from '../../base/text/fields.ts';
import type { Json } from '../../base/json.ts';
import { displayValues } from '../display-message.ts';
import type { Trace } from '../trace.ts';
import { explainErrorLabel } from './errors.ts';
import { fillTemplates } from './label-templates.ts';

/** Returns the guide's labels for a `send` or a `call`, from longest to shortest. */
export function listGuideLabels(trace: Trace, sent: number): string[] {
  const templates = trace.data.guide?.labels?.messages;
  if (!templates || !Object.hasOwn(templates, trace.type(sent))) return [];
  const request = findRequest(trace, sent);
  const aboutRequest = request < 0 ? [] : listSources(trace, request);
  const sources = [...listSources(trace, sent), ...aboutRequest.map((data) => ({ request: data }))];
  const { error } = getFields(sources[0] ?? null);
  const labels = fillTemplates(templates, trace.type(sent), sources);
  return typeof error === 'string' ? explainErrorLabel(labels, error) : labels;
}

/** Returns a message's displayed fields, its raw fields, and its type and ends. */
function listSources(trace: Trace, sent: number): Json[] {
  const { said, data, type, node, peer, threads } = trace.event(sent);
  const raw = displayValues(data, trace.data.guide?.words);
  const ends = trace.kind(sent) === 'call' && threads;
  const [sender, receiver] = ends ? [ends.own, ends.other] : [node, peer];
  return [said?.data ?? null, raw, { type, sender, receiver, payload: raw }];
}

/** Number of earlier events in which to look for a request. */
const MAX_SEARCH = 5000;

/**
 * Returns the message that this one answers: the receiver's latest message to the sender, with the
 * same request id if there is one. Returns -1 if there is none.
 */
function findRequest(trace: Trace, reply: number): number {
  const { place, peer } = trace.data;
  const isCall = trace.kind(reply) === 'call';
  const id = trace.requestNumber(reply);
  const isRequest = (event: number): boolean =>
    trace.kind(event) === trace.kind(reply) &&
    (isCall
      ? place[event] === peer[reply] && peer[event] === place[reply]
      : trace.lane(event) === trace.peerLane(reply) && trace.peerLane(event) === trace.lane(reply));
  // A direct cause is certain. Otherwise the reply was deferred, for example until a lock was free.
  const start = Math.max(0, reply - MAX_SEARCH);
  const matches = (event: number): boolean =>
    isRequest(event) && (id === 0 || trace.requestNumber(event) === id);
  for (let event = reply; event >= start; event = trace.cause(event)) {
    if (matches(event)) return event;
    // Behind another thread's call, such as its release of a lock, lie calls that have returned.
    if (isCall && event < reply && trace.kind(event) === 'call') break;
  }
  for (let event = reply; event >= start; event--) if (matches(event)) return event;
  return -1;
}
