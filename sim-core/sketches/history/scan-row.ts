/** Scanner of a history's row. It finds each call, and the characters that the call spans. */
import { quoted } from '../../base/text/quoted.ts';
import { accept, type Row, type SketchResult, type Word } from '../notation/rows.ts';
import { Cursor } from './cursor.ts';
import { findOperation } from './names.ts';
import { END_OF_ROW_NAME, scanCall, scanSignedResult, type CallWords } from './scan-call.ts';

export interface TypedCall extends CallWords {
  readonly row: Row;
  /** The indexes in the row's text of its first character, its name and its last character. */
  readonly first: number;
  readonly index: number;
  /** Null if the call never returns. */
  readonly last: number | null;
}

/** Punctuation between calls, and the line that some authors draw along a process. */
const BETWEEN_CALLS = /(?:[\s,;.·…→▶]|-+>?)*/y;
const CLOSING_BARS: { readonly [opening: string]: string } = { '|': '|', '[': ']', '<': '>' };

export function scanRow(row: Row): SketchResult<TypedCall[]> {
  const cursor = new Cursor(row);
  const calls: TypedCall[] = [];
  for (;;) {
    const previous = calls.at(-1);
    if (previous && sharesBar(cursor, previous)) cursor.index -= 1;
    else cursor.take(BETWEEN_CALLS);
    if (cursor.index >= row.text.length) return accept(calls);
    const name = previous && findRowName(cursor);
    if (name) {
      const message = `${quoted(name.text)} starts another row. Put each process on its own row.`;
      return cursor.reject(message, name.index);
    }
    const bar = cursor.take(/[|[<]/y);
    const call = bar ? scanBarred(cursor, bar) : scanBare(cursor);
    if (!call.ok) return call;
    calls.push(call.value);
  }
}

/** Finds the `P2:` of `P1: Wx1 · P2: Rx1`. The colon of `Rx:1` is part of a call. */
function findRowName(cursor: Cursor): Word | null {
  return cursor.attempt(() => {
    cursor.take(/[|/•]*\s*/y);
    const name = cursor.take(/\p{L}[\p{L}\p{M}\p{N}_']*/uy);
    if (name === null) return null;
    const mayBeCall = /^[WR]/i.test(name.text) || findOperation(name.text) !== undefined;
    const rest = cursor.take(mayBeCall ? END_OF_ROW_NAME : /(?: \d+)?:/y);
    return rest && { text: name.text + rest.text, index: name.index };
  });
}

/** True if the bar that ended a call also starts one: `|-Wx1-|-Rx1-|` or `| Wx1 | Rx1 |`. */
function sharesBar(cursor: Cursor, { row, first, last }: TypedCall): boolean {
  if (last !== cursor.index - 1 || row.text[last] !== '|') return false;
  if (cursor.peek(/(?:-[\s-]*)?\p{L}/uy)) return true;
  const hasDashes = /^.\s*-/.test(row.text.slice(first, last));
  return cursor.peek(hasDashes ? /\s+-[\s-]*\p{L}[^|]*\|/uy : /\s+\p{L}[^|]*\|/uy) !== null;
}

function scanBare(cursor: Cursor): SketchResult<TypedCall> {
  const { row, index } = cursor;
  const words = scanCall(cursor, false);
  if (!words.ok) return words;
  const last = cursor.index - 1;
  if (cursor.peek(/-+[|\]]/y)) {
    return cursor.reject('This call has no opening bar. Type “|-” before it.', index);
  }
  return accept({ ...words.value, row, first: index, index, last });
}

function scanBarred(cursor: Cursor, bar: Word): SketchResult<TypedCall> {
  cursor.take(/<?[\s=_-]*/y);
  const { row, index } = cursor;
  if (cursor.peek(/[|\]>]|$/y)) {
    return cursor.reject('This bar starts no call. Type one, as in “|--Wx1--|”.', bar.index);
  }
  const words = scanCall(cursor, true);
  if (!words.ok) return words;
  const call = { ...words.value, row, first: bar.index, index };
  // After `<--`, an arrowhead ends the call. After `|--`, it means that the call goes on.
  if (cursor.take(bar.text === '<' ? /[\s.…-]*$/y : /[\s.…>→-]*$/y)) {
    return accept({ ...call, last: null });
  }
  if (cursor.peek(/\s*-[.…-]*\s+[|[<]-+\s*\p{L}/uy)) {
    const fix = 'Close it with a bar, or move the later calls to another row.';
    return cursor.reject(`This call never returns, so no call can follow it. ${fix}`, bar.index);
  }
  cursor.take(bar.text === '<' ? /[\s=_-]*/y : /[\s=_-]*(?:>(?=\|))?/y);
  const closing = CLOSING_BARS[bar.text] ?? '|';
  if (row.text[cursor.index] !== closing) {
    const found = quoted(cursor.peek(/[^\s|-]+|./y)?.text);
    return cursor.reject(`The call has ended before ${found}. Close it with “${closing}”.`);
  }
  const last = cursor.index;
  cursor.index += 1;
  return accept({ ...call, last, suffix: call.suffix ?? scanSignedResult(cursor) });
}
