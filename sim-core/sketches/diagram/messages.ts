/** The messages of a diagram. `a>m` pairs with each `b<m`, and `a->b` names both ends. */
import { getItem } from '../../base/checked.ts';
import { quoted } from '../../base/text/quoted.ts';
import { accept, type SketchResult } from '../notation/rows.ts';
import type { Message } from '../notation/diagram.ts';
import type { Chain } from './read-lanes.ts';
import { findLabel, rejectLabel, type Arrow, type EventToken, type Label } from './tokens.ts';

/** A message, with the place in the text that an error points at. */
export interface TypedMessage extends Message {
  readonly label: Label;
}

interface End extends Arrow {
  readonly event: number;
}

export function readMessages(
  events: readonly EventToken[],
  listed: readonly Chain[],
): SketchResult<TypedMessage[]> {
  const ends = events.flatMap(({ arrows }, event) => arrows.map((arrow) => ({ ...arrow, event })));
  const paired = pairEnds(events, ends);
  if (!paired.ok) return paired;
  const messages = paired.value;
  for (const token of listed) {
    const chain = readChain(events, token);
    if (!chain.ok) return chain;
    messages.push(...chain.value);
  }
  messages.push(...pairByNumber(events, messages));
  // An arrow may be typed at both of its ends.
  const byEnds = new Map(messages.map((one) => [`${one.name} ${one.send} ${one.receive}`, one]));
  return accept([...byEnds.values()].sort(compareMessages));
}

/** Puts m2 before m10. */
function compareMessages(a: Message, b: Message): number {
  if (a.name === b.name) return a.send - b.send;
  return a.name.length - b.name.length || (a.name < b.name ? -1 : 1);
}

function pairEnds(events: readonly Label[], ends: readonly End[]): SketchResult<TypedMessage[]> {
  const sends = ends.filter(({ isSend }) => isSend);
  const received = new Map<End, End[]>();
  const messages: TypedMessage[] = [];
  for (const end of ends.filter(({ isSend }) => !isSend)) {
    const send = sends[findLabel(sends, end.name)];
    const sender = findLabel(events, end.name);
    if (send) received.set(send, [...(received.get(send) ?? []), end]);
    else if (sender >= 0) messages.push({ name: '', send: sender, receive: end.event, label: end });
    else {
      const advice = `Add ${quoted(`>${end.name}`)} to the sender’s row.`;
      return rejectLabel(end, `No event sends ${quoted(end.name)}. ${advice}`);
    }
  }
  for (const end of sends) {
    const { name, event: send } = end;
    const receipts = received.get(end) ?? [];
    const receive = receipts.length === 0 ? findLabel(events, name) : -1;
    if (receive >= 0) messages.push({ name: '', send, receive, label: end });
    else if (sends.find((other) => other.name === name) !== end) {
      return rejectLabel(end, `${quoted(name)} is sent twice. Give each message its own name.`);
    } else if (receipts.length === 0) messages.push({ name, send, receive: null, label: end });
    messages.push(...receipts.map((label) => ({ name, send, receive: label.event, label })));
  }
  return accept(messages);
}

/**
 * Many courses call a message's ends s1 and r1. Those are ordinary names if the text gives either
 * event another message, if one row has both, or if the rows are named S and R.
 */
function pairByNumber(events: readonly Label[], typed: readonly Message[]): TypedMessage[] {
  const used = new Set(typed.flatMap(({ send, receive }) => [send, receive]));
  const numbers = (pattern: RegExp): (string | undefined)[] =>
    events.map(({ name }, event) => (used.has(event) ? undefined : pattern.exec(name)?.[1]));
  const sends = numbers(/^s(?:end)?_?(\d+)$/i);
  return numbers(/^r(?:e?cv|eceive)?_?(\d+)$/i).flatMap((number, receive) => {
    const send = number === undefined ? -1 : sends.indexOf(number);
    if (send < 0) return [];
    const label = getItem(events, receive);
    const { row } = getItem(events, send);
    const isOrdinary = row === label.row || (row.name + label.row.name).toLowerCase() === 'sr';
    return isOrdinary ? [] : { name: '', send, receive, label };
  });
}

function readChain(events: readonly Label[], token: Chain): SketchResult<TypedMessage[]> {
  if (token.name === '' || token.arrows.length === 0) {
    return rejectLabel(token, 'A list of messages names both events of each, as in “a->b”.');
  }
  const unknown = [token, ...token.arrows].find(({ name }) => findLabel(events, name) < 0);
  if (unknown) return rejectUnknownEvent(unknown);
  const messages = token.arrows.map((label, position) => {
    const before = findLabel(events, (token.arrows[position - 1] ?? token).name);
    const after = findLabel(events, label.name);
    const [send, receive] = label.isSend ? [before, after] : [after, before];
    return { name: token.message, send, receive, label };
  });
  return accept(messages);
}

export function rejectUnknownEvent(label: Label): SketchResult<never> {
  return rejectLabel(label, `No event is named ${quoted(label.name)}. Add it to a process’s row.`);
}
