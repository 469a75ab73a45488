/** The words of a diagram's row: events, such as `b<m1>m2`, and the bars of cuts. */
import { quoted } from '../../base/text/quoted.ts';
import { accept, isTooLong, reject, rejectLongName } from '../notation/rows.ts';
import type { Row, SketchResult } from '../notation/rows.ts';

/** A name and its position in the text. */
export interface Label {
  readonly name: string;
  readonly row: Row;
  readonly index: number;
}

/** Its name is '' if the text gives none. */
export interface EventToken extends Label {
  readonly is: 'event';
  readonly arrows: readonly Arrow[];
}

/** Its name is that of a message, or of the event at the other end. */
export interface Arrow extends Label {
  readonly isSend: boolean;
}

/** Its name is the word that touches the bar's right side, if any. */
interface BarToken extends Label {
  readonly is: 'bar';
}

export type Token = EventToken | BarToken;

export const NAME = String.raw`[\p{L}\p{M}\p{N}_][\p{L}\p{M}\p{N}_'^]*(?:\.\p{N}+)*`;

/** Dashes may draw the lane, brackets may enclose a list, and a remark may end the row. */
const GAP = /(?:[\s,;.{}[\]]|-(?!-*>)|(?:#|\/\/).*)+/uy;
const WORD = new RegExp(NAME, 'uy');
const DOT = /[*•●·]/uy;
/** `a >m` is two events, but `a > m` and `a ->b` are one. */
const ARROW = new RegExp(
  String.raw`(?:\s*(-+>|<-+|[→←])|([<>])|\s+([<>])(?=\s))\s*(${NAME})?`,
  'uy',
);
/** `send(m1)`, `r(m1)` or `send m1 to Q`. Its groups are the verb and the message. */
export const CALL = new RegExp(
  String.raw`(send|receive|recv|rcv|[sr](?=\())(?:\s*\(\s*|\s+)(${NAME})(?:\s*\))?` +
    String.raw`(?:\s+(?:to|from)\s+${NAME})?`,
  'iuy',
);

/** @param isCutName decides whether the word after a bar names the cut, or is the next event */
export function readTokens(row: Row, isCutName: (name: string) => boolean): SketchResult<Token[]> {
  const tokens: Token[] = [];
  let index = row.start;
  for (;;) {
    index += matchAt(GAP, row, index)?.[0].length ?? 0;
    if (index >= row.text.length) return accept(tokens);
    if (row.text[index] === '|') {
      const word = matchAt(WORD, row, index + 1)?.[0] ?? '';
      const name = isCutName(word) ? word : '';
      if (isTooLong(name)) return rejectLongName(row, index + 1, name);
      tokens.push({ is: 'bar', name, row, index });
      index += 1 + name.length;
      continue;
    }
    const read = readEvent(row, index);
    if (!read.ok) return read;
    const { event, end } = read.value;
    const long = [event, ...event.arrows].find(({ name }) => isTooLong(name));
    if (long) return rejectLongName(row, long.index, long.name);
    tokens.push(event);
    index = end;
  }
}

function readEvent(row: Row, index: number): SketchResult<{ event: EventToken; end: number }> {
  const [call, verb, message] = matchAt(CALL, row, index) ?? [];
  if (call && verb && message) {
    const arrow = { name: message, row, index, isSend: /^s/i.test(verb) };
    const event: EventToken = { is: 'event', name: '', row, index, arrows: [arrow] };
    return accept({ event, end: index + call.length });
  }
  const name = matchAt(WORD, row, index)?.[0] ?? '';
  let end = index + (name.length || (matchAt(DOT, row, index)?.[0].length ?? 0));
  const arrows: Arrow[] = [];
  for (let match = matchAt(ARROW, row, end); match; match = matchAt(ARROW, row, end)) {
    const [all, long, short, spaced, target] = match;
    const sign = long ?? short ?? spaced ?? '';
    end += all.length;
    if (target === undefined) {
      return reject(row, end, `Type a message’s name after ${quoted(sign)}, as in “a${sign}m1”.`);
    }
    arrows.push({ name: target, row, index: end - target.length, isSend: /[>→]/.test(sign) });
  }
  if (end > index) return accept({ event: { is: 'event', name, row, index, arrows }, end });
  if (row.text[index] === ':') return reject(row, index, 'Put each process on a row of its own.');
  const character = quoted(String.fromCodePoint(row.text.codePointAt(index) ?? 0));
  const advice = 'Type an event as “a”, a send as “a>m1”, a receipt as “b<m1” and a cut as “|”.';
  return reject(row, index, `${character} has no meaning in a diagram. ${advice}`);
}

function matchAt(pattern: RegExp, { text }: Row, index: number): RegExpExecArray | null {
  pattern.lastIndex = index;
  return pattern.exec(text);
}

/** Returns the index of the label with this name, in another letter case if need be, or -1. */
export function findLabel(labels: readonly Pick<Label, 'name'>[], name: string): number {
  const exact = labels.findIndex((label) => label.name === name);
  const lower = name.toLowerCase();
  return exact >= 0 ? exact : labels.findIndex((label) => label.name.toLowerCase() === lower);
}

export function rejectLabel({ row, index }: Label, message: string): SketchResult<never> {
  return reject(row, index, message);
}
