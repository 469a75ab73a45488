/** The alternative labels of each message and call. They are the same in every frame, so cached. */
import { readText } from '../../../sim-core/trace/annotations.ts';
import { computeSpans } from '../../../sim-core/trace/spans.ts';
import type { Trace } from '../../../sim-core/trace/trace.ts';
import { memoize } from '../../ui/page/memoize.ts';
import { getWindow } from '../axis/window.ts';
import { getLiteralLabels, getMessageLabels, isErrorReply } from '../text/labels.ts';
import { listGuideLabels } from '../../../sim-core/trace/words/guide-labels.ts';
import { explainErrorLabel } from '../../../sim-core/trace/words/errors.ts';
import { formatWords } from '../../../sim-core/trace/words/values.ts';
import { getFields } from '../../../sim-core/base/text/fields.ts';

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
  const custom = listGuideLabels(trace, sent);
  if (event.said?.isLiteral) {
    const texts = custom.length > 0 ? custom : getLiteralLabels(event.type, event.said.data);
    return { texts, isError: false };
  }
  const { type, data, short } = event.said ?? { ...event, short: undefined };
  // An error in a recording may have another meaning.
  const error = event.said ? formatWords(getFields(data)['error']) : '';
  const texts =
    custom.length > 0 ? custom : explainErrorLabel(getMessageLabels(type, data, short), error);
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
