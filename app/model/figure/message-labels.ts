/** The alternative labels of each message and call. They are the same in every frame, so cached. */
import type { Json } from '../../../sim-core/base/json.ts';
import { readText } from '../../../sim-core/trace/annotations.ts';
import { displayValues } from '../../../sim-core/trace/display-message.ts';
import { computeSpans } from '../../../sim-core/trace/spans.ts';
import type { Trace } from '../../../sim-core/trace/trace.ts';
import { memoize } from '../../ui/page/memoize.ts';
import { getWindow } from '../axis/window.ts';
import { fillTemplates } from '../text/label-templates.ts';
import { getLiteralLabels, getMessageLabels, isErrorReply } from '../text/labels.ts';

export interface MessageLabels {
  /** From longest to shortest. */
  readonly texts: readonly string[];
  readonly isError: boolean;
}

const cache = new WeakMap<Trace, Map<number, MessageLabels>>();

/** @param sent a `send` or `call` event */
export function getLabelsOfMessage(trace: Trace, sent: number): MessageLabels {
  if (getWindow(trace)) return getLiveLabels(trace, sent);
  const byEvent = memoize(cache, trace, () => new Map<number, MessageLabels>());
  return memoize(byEvent, sent, () => {
    const labels = computeLabels(trace, sent);
    const receivers = listMissedReceivers(trace, sent);
    if (receivers.length === 0) return labels;
    const to =
      receivers.length > MAX_RECEIVERS ? `${receivers.length} nodes` : receivers.join(', ');
    const named = labels.texts.map((text) => `${text} → ${to}`);
    // The delivered messages of the same broadcast have the text.
    const isPartial = listBroadcast(trace, sent).length > receivers.length;
    return { ...labels, texts: isPartial ? [`to ${to}`] : named };
  });
}

const liveCache = new WeakMap<Trace['nodes'], Map<string, MessageLabels>>();
const MAX_LIVE_LABELS = 2000;

/** A message has another index in each window of a live run, but its content has one number. */
function getLiveLabels(trace: Trace, sent: number): MessageLabels {
  const known = memoize(liveCache, trace.nodes, () => new Map<string, MessageLabels>());
  if (known.size > MAX_LIVE_LABELS) known.clear();
  const { place, peer, type, detail } = trace.data;
  const key = `${place[sent]} ${peer[sent]} ${type[sent]} ${detail[sent]}`;
  return memoize(known, key, () => computeLabels(trace, sent));
}

/** Returns the labels of a message's content, without a cache. */
export function computeLabels(trace: Trace, sent: number): MessageLabels {
  const event = trace.event(sent);
  const custom = fillMessageTemplates(trace, sent);
  if (event.said?.isLiteral) {
    const texts = custom.length > 0 ? custom : getLiteralLabels(event.type, event.said.data);
    return { texts, isError: false };
  }
  const { type, data, short } = event.said ?? { ...event, short: undefined };
  const texts = custom.length > 0 ? custom : getMessageLabels(type, data, short);
  // A bare number could be a value, a log index or a step.
  const named = texts.map((text) => (/^[\d.]+$/.test(text) ? `${type} ${text}` : text));
  const { annotations } = trace.data;
  const own = annotations ? readText(annotations.label, sent) : '';
  const all = own === '' ? named : [own, ...named.filter(({ length }) => length < own.length)];
  return { texts: all, isError: isErrorReply(type, data) };
}

/** More receivers are counted. */
const MAX_RECEIVERS = 3;

const undelivered = new WeakMap<Trace, readonly number[]>();

/**
 * In a run of steps, the stub of an undelivered message names its receiver. The stubs of one
 * broadcast share a label, so this returns all of their receivers.
 */
function listMissedReceivers(trace: Trace, sent: number): string[] {
  if (!trace.data.isStepwise) return [];
  const sends = memoize(undelivered, trace, () => {
    const { messages } = computeSpans(trace);
    return messages.filter(({ until, copy }) => until < 0 && copy === 0).map((one) => one.sent);
  });
  if (!sends.includes(sent)) return [];
  return listBroadcast(trace, sent)
    .filter((one) => sends.includes(one))
    .map((one) => trace.event(one).peer);
}

/** Returns the sends of one step that have the same text as this one. */
function listBroadcast(trace: Trace, sent: number): number[] {
  const [text] = computeLabels(trace, sent).texts;
  const step = trace.cause(sent);
  return Array.from({ length: trace.length - step - 1 }, (_, offset) => step + 1 + offset)
    .filter((one) => trace.kind(one) === 'send' && trace.cause(one) === step)
    .filter((one) => computeLabels(trace, one).texts[0] === text);
}

function fillMessageTemplates(trace: Trace, sent: number): string[] {
  const templates = trace.data.guide?.labels?.messages;
  if (!templates || !Object.hasOwn(templates, trace.type(sent))) return [];
  const request = findRequest(trace, sent);
  const aboutRequest = request < 0 ? [] : listSources(trace, request);
  const sources = [...listSources(trace, sent), ...aboutRequest.map((data) => ({ request: data }))];
  return fillTemplates(templates, trace.type(sent), sources);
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
  }
  for (let event = reply; event >= start; event--) if (matches(event)) return event;
  return -1;
}
