/** Names of messages and timers. A sentence calls them what the diagram does. */
import { getFields } from '../../base/text/fields.ts';
import { formatWithFields } from '../../conventions/packed.ts';
import type { TimerName } from '../../kernel/schedule/interventions.ts';
import { describeMessage, type MessageName } from '../../network/interventions.ts';
import { displayTimer } from '../display-message.ts';
import type { DisplayNames } from '../guide.ts';
import type { DisplayEvent, Trace } from '../trace.ts';
import { nameError } from './errors.ts';
import { formatReply } from './label-values.ts';
import { joinLines } from './values.ts';
import { listGuideLabels } from './guide-labels.ts';

/**
 * Returns the arrow's label, or else the message's type, in quotation marks.
 * @param event the send, the delivery, or a fault in transit
 */
export function nameMessage(trace: Trace, event: DisplayEvent): string {
  const { said } = event;
  const type = said?.type || event.type;
  const label = findLabel(trace, event);
  if (label !== '') return `“${label}”`;
  if (said?.isLiteral) return formatWithFields(type, getFields(said.data));
  return type === 'reply' ? nameReply(trace, event) : `“${type}”`;
}

/** `reply “ok”`: the arrow of a plain reply has only its value. */
function nameReply(trace: Trace, { index, said }: DisplayEvent): string {
  if (!said) return 'reply';
  const label = formatReply(trace.event(findSend(trace, index)).said?.data ?? null);
  if (label.endsWith('…')) return 'reply';
  return label.startsWith('reply ') ? `“${label}”` : `reply “${nameError(joinLines(label))}”`;
}

/** Names the message of an edit, with its route. Without an arrow, it has its type and number. */
export function nameEditedMessage(trace: Trace, name: MessageName): string {
  const send = findNamedSend(trace, name);
  if (!send) return describeMessage(name);
  const label = nameMessage(trace, send).replace(/^reply\b/, 'a reply');
  return `${name.copy > 0 ? 'a duplicate of ' : ''}${label} from ${name.from} to ${name.to}`;
}

function findNamedSend(trace: Trace, { from, to, type, n }: MessageName): DisplayEvent | null {
  for (let index = 0; index < trace.length; index++) {
    if (trace.kind(index) !== 'send' || trace.type(index) !== type) continue;
    const send = trace.event(index);
    if (send.node === from && send.peer === to && send.n === n) return send;
  }
  return null;
}

/** "S2’s “election timeout” timer" */
export function nameEditedTimer({ node, timer }: TimerName, words?: DisplayNames): string {
  return `${node}’s “${displayTimer(timer, words)}” timer`;
}

/** For a sentence that lists the fields: the type, and the label if that has another name. */
export function nameMessageType(trace: Trace, event: DisplayEvent): string {
  const type = event.said?.type || event.type;
  const label = findLabel(trace, event);
  if (label !== '' && !label.startsWith(type)) return `${type} “${label}”`;
  // The fields of a summary are not listed.
  return (event.said?.short && label) || type;
}

/** `decision (outcome: commit)`, or `pay “$20”` if the label has the values of all fields. */
export function describeUserMessage(trace: Trace, event: DisplayEvent): string {
  const name = nameMessageType(trace, event);
  const fields = getFields(event.said?.data ?? null);
  const values = toWords(JSON.stringify(Object.values(fields)));
  const isShown = values !== '' && toWords(name.slice(event.type.length)).endsWith(values);
  return isShown ? name : formatWithFields(name, fields);
}

/** Removes the punctuation, and puts a space before each word or number. */
function toWords(text: string): string {
  return (text.match(/[\p{L}\d.-]+/gu) ?? []).map((word) => ` ${word}`).join('');
}

/** Ends a sentence about a message that reaches a paused node. */
export function describeWait(node: string): string {
  return `waits, because ${node} is paused`;
}

export function describeHeldTimer({ node, type, said }: DisplayEvent): string {
  return `${node}’s “${said?.type ?? displayTimer(type)}” timer is due, but ${node} is paused`;
}

/** Returns the send or the call of an event's message, or else the event itself. */
export function findSend(trace: Trace, event: number): number {
  for (let one = event; one >= 0 && trace.type(one) === trace.type(event); one = trace.cause(one)) {
    if (trace.kind(one) === 'send' || trace.kind(one) === 'call') return one;
  }
  return event;
}

function findLabel(trace: Trace, { index }: DisplayEvent): string {
  if (!trace.data.guide) return '';
  const sent = findSend(trace, index);
  const hasSend = trace.kind(sent) === 'send' || trace.kind(sent) === 'call';
  const [label] = hasSend ? listGuideLabels(trace, sent) : [];
  return joinLines(label ?? trace.event(sent).said?.short ?? '');
}
