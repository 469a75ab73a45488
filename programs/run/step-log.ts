/**
 * The log of one step, for a figure. Node libraries log each message that they receive or send,
 * which the figure already has as an arrow. Every language prints a message in its own way, so
 * this looks for the shape that they share: brackets around the fields of a message, and few words.
 */
import { stripVTControlCharacters } from 'node:util';
import { shorten } from '../../sim-core/conventions/packed.ts';

export interface StepLog {
  /** The lines that do not repeat a message. */
  readonly own: string;
  /** All lines, or null if all are the program's own. */
  readonly whole: string | null;
}

const MAX_LINES = 20;
const MAX_WIDTH = 500;
/** A message that is printed on more lines counts as the program's own text. */
const MAX_ENTRY_LINES = 200;
/** More words beside a message say something new, and so do these. */
const MAX_WORDS = 4;
const TROUBLE = [
  /\b(?:err|fail|warn|panic|fatal|exception|time[ds]? ?out|drop|ignor|retr|reject|refus)/i,
  /\b(?:invalid|stale|duplicate|un(?:known|expected|handled|supported)|not?\b|can(?:not|'t))/i,
];
/** A time, a level, a module, a place in the source, or a node. */
const NOISE = /\b(?:info|debug|trace|level|time|msg)\b|\w+(?:(?:\.|::)\w+)+|\w*\d\w*/gi;
/** Python's `pformat` starts a message on the line after its verb. */
const VERB = /\b(?:received|sent|sending|got)\W*$/i;
const BRACKETS = /[{}()[\]]/g;
const ENVELOPE = [
  /\b(?:src|source|from)\b/i,
  /\b(?:dest|dst|destination|to)\b/i,
  /\b(?:body|payload)\b/i,
];
const BODY = [/\btype?\b/i, /\b(?:msg_?id|in_?reply_?to)\b/i];
/** Go prints a struct without the names of its fields. */
const GO_STRUCT = /^\{[\w.-]+ [\w.-]+ (?:map)?$/;

export function readStepLog(text: string): StepLog {
  const own: string[] = [];
  const whole: string[] = [];
  const lines = text.split('\n');
  const depths = lines.map(measureDepth);
  for (let start = 0; start < lines.length;) {
    const entry = lines.slice(start, findEnd(lines, depths, start));
    const joined = entry.map((line) => line.trim()).join(' ');
    if (isRepeat(joined)) whole.push(joined);
    else for (const list of [own, whole]) list.push(...entry);
    start += entry.length;
  }
  return { own: abridge(own), whole: whole.length > own.length ? abridge(whole) : null };
}

/** An entry goes on until its brackets are closed. */
function findEnd(lines: readonly string[], depths: readonly number[], start: number): number {
  const isLed = lines[start + 1]?.startsWith('{') && VERB.test(lines[start]?.slice(-40) ?? '');
  let depth = 0;
  const limit = Math.min(lines.length, start + MAX_ENTRY_LINES);
  for (let end = isLed ? start + 1 : start; end < limit; end++) {
    depth += depths[end] ?? 0;
    if (depth <= 0) return end + 1;
  }
  return start + 1;
}

function measureDepth(line: string): number {
  const brackets = stripVTControlCharacters(line).match(BRACKETS) ?? [];
  return 2 * brackets.filter(isOpening).length - brackets.length;
}

function isRepeat(entry: string): boolean {
  const text = stripVTControlCharacters(entry);
  const found = findMessage(text);
  if (!found) return false;
  const rest = `${text.slice(0, found.start)} ${text.slice(found.end)}`;
  if (rest.length > MAX_WIDTH) return false;
  const words = rest.replace(NOISE, '').match(/\p{L}{2,}/gu) ?? [];
  return words.length <= MAX_WORDS && !TROUBLE.some((signs) => signs.test(rest));
}

/** Returns the last message or body to close, so the outermost. One in a list is a node's state. */
function findMessage(text: string): { readonly start: number; readonly end: number } | null {
  const open: { readonly start: number; readonly isInList: boolean; fields: string }[] = [];
  let found: ReturnType<typeof findMessage> = null;
  let copied: number = 0;
  for (const { 0: bracket, index } of text.matchAll(BRACKETS)) {
    const group = open.at(-1);
    if (group) group.fields += text.slice(copied, index);
    copied = index + 1;
    if (isOpening(bracket))
      open.push({ start: index, isInList: bracket === '[' || !!group?.isInList, fields: bracket });
    else if (open.pop() && group && !group.isInList && isMessage(group.fields))
      found = { start: group.start, end: index + 1 };
  }
  return found;
}

/** @param fields the text in a pair of brackets, without the brackets within */
function isMessage(fields: string): boolean {
  const hasAll = (names: readonly RegExp[]) => names.every((name) => name.test(fields));
  return hasAll(ENVELOPE) || hasAll(BODY) || GO_STRUCT.test(fields);
}

function isOpening(bracket: string): boolean {
  return '{(['.includes(bracket);
}

function abridge(lines: readonly string[]): string {
  const more = lines.length - MAX_LINES;
  const shown = lines.slice(0, MAX_LINES).map((line) => shorten(line, MAX_WIDTH));
  return [...shown, ...(more > 0 ? [`… and ${more} more lines`] : [])].join('\n');
}
