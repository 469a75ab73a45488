/** Scanner of one call, in the notations that courses use: `Wx1`, `r(x) -> 1`, `q.enq(a)`. */
import { quoted } from '../../base/text/quoted.ts';
import { accept, EMOJI, type Row, type SketchResult, type Word } from '../notation/rows.ts';
import type { Cursor } from './cursor.ts';
import type { Operation } from '../notation/history.ts';
import { findOperation, isCompactCall, isStackOperation } from './names.ts';

/** The words of a call. Which of them is the key depends on the operation. */
export interface CallWords {
  readonly operation: Operation;
  /** The `q` of `q.enq(a)`. */
  readonly object: Word | null;
  /** What the brackets hold. */
  readonly parts: readonly Word[];
  /** What follows the brackets. */
  readonly suffix: Word | null;
}

const QUOTED = String.raw`"[^"]*"|'[^']*'`;
const BARE = String.raw`[⊥∅]|(?:${EMOJI}\p{M}*)+|-?[\p{L}\p{M}\p{N}_]+(?:\.\d+)?`;
const ATOM = String.raw`(?:${QUOTED}|\?+[\p{L}\p{M}\p{N}_]*|${BARE})`;
export const VALUE = new RegExp(String.raw`${ATOM}(?:[+*]${ATOM}|-\d+)?`, 'uy');
const PART = new RegExp(String.raw`(?:${QUOTED}|(?!->)[^,;:=→←()|"])+`, 'uy');
const RESULT_SIGN = /\s*(?:-*>|=>|==?|:=?|[→⇒⟶←/]|returns?\b)\s*/uy;
const WORD = /[\p{L}\p{M}\p{N}_]+/uy;

/** What follows the first word of a row's name: a colon, and then a call. */
export const END_OF_ROW_NAME =
  /(?: \d+)?:(?=\s*(?:[|[<]|--|[\p{L}\p{M}\p{N}.]+\(|[WR][x-z][\w?]))/iuy;

/** @param isInBars true if no other call can follow before a bar */
export function scanCall(cursor: Cursor, isInBars: boolean): SketchResult<CallWords> {
  const object = cursor.take(/[\p{L}\p{M}\p{N}_]+(?=\.\p{L})/uy);
  if (object) cursor.index += 1;
  const word = cursor.take(WORD);
  if (word === null) return rejectUnknown(cursor, cursor.peek(/\S*/y));
  if (isStackOperation(word.text)) {
    const message =
      'Stacks are not supported. Use a register, a counter, a queue, a set or a lock.';
    return cursor.reject(message, word.index);
  }
  // In `W1(x)a`, the digit repeats the process.
  const hasBracket = cursor.peek(/\(/y) !== null;
  const operation = findOperation(hasBracket ? word.text.replace(/\d+$/, '') : word.text);
  if (operation === undefined) return scanCompact(cursor, word, isInBars);
  const parts = cursor.take(/ ?\(/y) ? scanBrackets(cursor) : accept(scanSpaced(cursor, isInBars));
  if (!parts.ok) return parts;
  const suffix = scanSuffix(cursor, isInBars);
  return accept({ operation, object, parts: parts.value, suffix });
}

/** Turns `w[x]1` into `w(x)1`. Other square brackets are bars, or part of a quoted value. */
export function roundBrackets(row: Row): Row {
  const pattern = /"[^"]*"|(?<![\p{L})])(\p{L}+)(\d*)\[([^-[\]()][^[\]()]*)\]/gu;
  const text = row.text.replace(pattern, (all, name = '', digits: string, content: string) => {
    return findOperation(name) === undefined ? all : `${name}${digits}(${content})`;
  });
  return { ...row, text };
}

/** Scans a result that has a sign before it, such as `-> 1`. */
export function scanSignedResult(cursor: Cursor): Word | null {
  return cursor.attempt(() => cursor.take(RESULT_SIGN) && scanValue(cursor));
}

/** Splits `Wx1`, `Wxa` and `Wkey1`. In `Wk1=5`, the sign ends the key. */
function scanCompact(cursor: Cursor, word: Word, isInBars: boolean): SketchResult<CallWords> {
  const operation = findOperation(word.text.charAt(0));
  if (operation === undefined || cursor.peek(/\([^()]*,|\(\)|\([^()]*\)\w/y)) {
    return rejectUnknown(cursor, word);
  }
  const tail = { text: word.text.slice(1), index: word.index + 1 };
  // After `Wx1` or `Wxa`, a gap ends the call.
  const isComplete =
    /\d$|^(?:\P{M}\p{M}*){2}$/u.test(tail.text) &&
    cursor.peek(/[\s-]+[\p{L}\p{M}\p{N}?]/uy) !== null;
  const suffix = isComplete ? null : scanSuffix(cursor, isInBars);
  if (suffix && !isAcknowledgement(suffix)) {
    return accept({ operation, object: null, parts: tail.text === '' ? [] : [tail], suffix });
  }
  const key = /^[\p{L}\p{M}]+(?=\d+$)|^(?:\p{L}\p{M}*)?/u.exec(tail.text)?.[0] ?? '';
  // Otherwise any word that starts with r or w would be a call.
  if (/^(?:\p{L}\p{M}*){3,}$/u.test(tail.text) && !/^[x-z]/i.test(key))
    return rejectUnknown(cursor, word);
  const { index } = cursor;
  cursor.index = tail.index + key.length;
  const value = cursor.take(VALUE);
  cursor.index = Math.max(cursor.index, index);
  const parts = key === '' ? [] : [{ text: key, index: tail.index }];
  return accept({ operation, object: null, parts, suffix: value });
}

/** True for the result of a call that returns no value. */
export function isAcknowledgement({ text }: Word): boolean {
  return /^(?:ok|void|done|ack)$/i.test(text);
}

/** Starts after the opening bracket. */
function scanBrackets(cursor: Cursor): SketchResult<Word[]> {
  const opening = cursor.index - 1;
  const parts: Word[] = [];
  if (cursor.take(/\s*\)/y)) return accept(parts);
  do {
    cursor.take(/\s*/y);
    const part = cursor.take(PART);
    if (cursor.peek(/"/y)) return cursor.reject('This quotation mark is not closed. Add a “"”.');
    if (part === null && cursor.peek(/[,;)]/y)) {
      return cursor.reject('A key or a value is missing here. Type one, as in “W(x,1)”.');
    }
    if (part) parts.push({ text: part.text.trimEnd(), index: part.index });
  } while (cursor.take(/:=|->|[,;:=→←]/y));
  if (cursor.take(/\)/y)) return accept(parts);
  return cursor.reject('This bracket is not closed. Add a “)”.', opening);
}

/** Scans the words of `W x 1`. */
function scanSpaced(cursor: Cursor, isInBars: boolean): Word[] {
  const parts: Word[] = [];
  for (;;) {
    const part = cursor.attempt(() => {
      if (!cursor.take(/,? +(?!returns?\b)/y)) return null;
      return isInBars || !isAtCall(cursor) ? scanValue(cursor) : null;
    });
    if (part === null) return parts;
    parts.push(part);
  }
}

function scanSuffix(cursor: Cursor, isInBars: boolean): Word | null {
  const inBrackets = (): Word | null => {
    const part = cursor.take(/\(\s*/y) && cursor.take(PART);
    return part && cursor.take(/\)/y) && { text: part.text.trimEnd(), index: part.index };
  };
  const afterGap = (): Word | null => {
    const gap = cursor.take(isInBars ? / +(?=-\d)|[\s-]+/y : / /y);
    return gap && !isAtCall(cursor) ? scanValue(cursor) : null;
  };
  return (
    scanSignedResult(cursor) ??
    cursor.attempt(() => scanValue(cursor)) ??
    cursor.attempt(inBrackets) ??
    cursor.attempt(afterGap)
  );
}

/** A word before a bracket is the name of the next call. Nor is a row's name a value. */
function scanValue(cursor: Cursor): Word | null {
  const value = cursor.take(VALUE);
  return cursor.peek(/\(|\.\p{L}/uy) || cursor.peek(END_OF_ROW_NAME) ? null : value;
}

function isAtCall(cursor: Cursor): boolean {
  const word = cursor.peek(/[\p{L}\p{M}\p{N}_?]+/uy)?.text ?? '';
  return isCompactCall(word) || /^[WR][\d?]/.test(word) || findOperation(word) !== undefined;
}

function rejectUnknown(cursor: Cursor, word: Word | null): SketchResult<never> {
  const calls = '“W(x)1”, “R(x)1” or “R(x)?”';
  const others = 'cas, append, inc, enq, deq, add, remove, contains, lock and unlock';
  const message = `${quoted(word?.text)} is not a call. Type ${calls}. The others are ${others}.`;
  const { name, text, start } = cursor.row;
  const mayBeSetting =
    name !== '' && !/[(|]/.test(text) && text.slice(start, word?.index).trim() === '';
  const settings = mayBeSetting ? ' The settings are “ask:” and “initial:”.' : '';
  return cursor.reject(message + settings, word?.index);
}
