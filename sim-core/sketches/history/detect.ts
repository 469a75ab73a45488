/** Recognition of a history among the kinds of sketch, even while it is half typed. */
import { listWords, type Row } from '../notation/rows.ts';
import { findOperation, isCompactCall, isStackOperation } from './names.ts';
import { removeComment } from './remarks.ts';
import { findConsistency, isAskRow, isInitialRow } from './settings.ts';

/** `|--`, `[--` or `<--`. In a diagram, `a <-- b` is a message and `a --|-- b` is a cut. */
const OPENING_BAR = /^\s*(?:\p{L}[\p{L}\p{M}\p{N}_']*\s*(?=\|--))?(?:[|[]-|<--)/u;

/** What only diagrams have: `a>m1`, `a->b` and `send(m1)`. */
const MESSAGE = /[\p{L}\p{M}\p{N}](?:[<>]|->)\p{L}|\b(?:s|send|recv|rcv|receive)\s*\(/iu;

/** Other calls: `Wk=1`, `Wx`, `R?`, `read x -> 1`, `put x 1`, `w[x]` and `| W k a |`. */
const LOOSE_CALLS = [
  /\b[WR][a-z]\w*(?:[=:(]|->\d)|\bW[x-z]\b|\b[WR]\w?\?/,
  /\b(?:w|r|write|read|put|get) \p{L}\w*[ =>→-]+[\d?]/iu,
  /\b(?:[wr]|write|read)\d*\[[x-z]\b/i,
  /[|[]\s*[WR] [x-z] \w/,
];

export function isHistory(written: readonly Row[]): boolean {
  const rows = written.map(removeComment);
  if (rows.some(startsWithBar) || rows.some(asksForModel)) return true;
  if (rows.every(isInitialRow)) return true;
  const hasMessage = ({ text }: Row): boolean => MESSAGE.test(text.replace(/\?\w*|"[^"]*"/g, ''));
  return rows.some(hasCall) && !rows.some(hasMessage);
}

/** The rule under a table's headings has bars too, but no name and no letter. */
function startsWithBar({ text, start }: Row): boolean {
  return OPENING_BAR.test(text.slice(start)) && /\p{L}|^[^|]*\|[^|]*$/u.test(text);
}

function asksForModel(row: Row): boolean {
  return isAskRow(row) && listWords(row).some(({ text }) => findConsistency(text) !== undefined);
}

function hasCall({ text, start }: Row): boolean {
  const content = text.slice(start);
  // An entry of a log may have a command after its term.
  if (/^\s*\d/.test(content)) return false;
  const names = [...content.matchAll(/(?<![\p{L}\p{M}_])([\p{L}\p{M}_]+)\d* ?\(/gu)].map(
    ([, name = '']) => name,
  );
  if (names.some((name) => findOperation(name) !== undefined || isStackOperation(name)))
    return true;
  if (LOOSE_CALLS.some((pattern) => pattern.test(content))) return true;
  // In a diagram, `rm1` may be the receipt of m1.
  const words = content.match(/[\p{L}\p{M}\p{N}_?]+/gu) ?? [];
  return words.some((word) => isCompactCall(word) && !/^r[^x-z]\d/.test(word));
}
