/**
 * The rows of a sketch's text, which all kinds of sketch share. Each character keeps its place,
 * because a column is a time in a history, and because an error names its column.
 */
import { formatNumber } from '../../base/text/format.ts';
import { quoted } from '../../base/text/quoted.ts';
import { err, type Problem } from '../../base/result.ts';
import { toPlainLine, type PlainLine, type Spelling } from './plain-line.ts';

/** In characters. */
export const MAX_SKETCH_LENGTH = 8000;
const MAX_NAME_LENGTH = 24;

export interface Row extends PlainLine {
  /** The line in the text, from 1. */
  readonly line: number;
  /** What precedes the colon, or the `a` of `(a)`. It is '' if the row has no name. */
  readonly name: string;
  /** The index in `text` after the name. */
  readonly start: number;
}

export interface SketchText {
  /** The rows that start with `#`, without that sign. */
  readonly caption: readonly string[];
  readonly rows: readonly Row[];
}

/** A mistake in the text. `error` starts with the row and the column, which count from 1. */
export interface SketchProblem extends Problem {
  readonly line: number;
  readonly column: number;
}

export type SketchMistake = { readonly ok: false } & SketchProblem;

export type SketchResult<T> = { readonly ok: true; readonly value: T } | SketchMistake;

export interface Word {
  readonly text: string;
  readonly index: number;
}

export function accept<T>(value: T): SketchResult<T> {
  return { ok: true, value };
}

/** @param index the position of the mistake in the row's text, from 0 */
export function reject(
  row: Row | Pick<Row, 'line'>,
  index: number,
  message: string,
): SketchMistake {
  const { line } = row;
  const column = ('offsets' in row ? toWrittenIndex(row, index) : index) + 1;
  return { ...err(`Row ${line}, column ${column}: ${message}`), line, column };
}

export function toWrittenIndex({ offsets }: Row, index: number): number {
  return offsets[index] ?? index;
}

/** A combining mark does not count as a character. */
export function isTooLong(name: string): boolean {
  return [...name.replace(/\p{M}/gu, '')].length > MAX_NAME_LENGTH;
}

export function splitRows(text: string, spelling: Spelling = 'visible'): SketchResult<SketchText> {
  const lines = splitLines(text.slice(0, MAX_SKETCH_LENGTH));
  if (text.length > MAX_SKETCH_LENGTH) {
    const limit = `A sketch can have ${formatNumber(MAX_SKETCH_LENGTH)} characters.`;
    return reject({ line: lines.length }, lines.at(-1)?.length ?? 0, `${limit} Shorten this one.`);
  }
  const caption: string[] = [];
  const rows: Row[] = [];
  for (const [index, written] of lines.entries()) {
    const plain = toPlainLine(written, spelling);
    const sign = /^\s*(?:#+|\/\/)/.exec(plain.text)?.[0];
    const row = nameRow({ ...plain, line: index + 1 });
    const comment = sign && written.slice(toWrittenIndex(row, sign.length)).trim();
    if (comment) caption.push(comment);
    if (sign || /^\s*(?:```\w*\s*)?$/.test(plain.text)) continue;
    if (isTooLong(row.name)) return rejectLongName(row, 0, row.name);
    rows.push(row);
  }
  return accept({ caption, rows });
}

export function rejectLongName(row: Row, index: number, name: string): SketchResult<never> {
  const limit = `A name can have ${MAX_NAME_LENGTH} characters`;
  return reject(row, index, `${limit}, and ${quoted(name)} has more.`);
}

/** Names a row that has no colon after its first word, as in `S1  1 1 2`. */
export function nameByFirstWord(row: Row): Row {
  const match = row.name === '' ? /^\s*([\p{L}\p{M}\p{N}_']+)(?=\s|$)/u.exec(row.text) : null;
  return match?.[1] ? { ...row, name: match[1], start: match[0].length } : row;
}

/** Returns the words after the row's name. Spaces, commas and semicolons separate them. */
export function listWords({ text, start }: Row): Word[] {
  const matches = [...text.slice(start).matchAll(/[^\s,;]+/g)];
  return matches.map((match) => ({ text: match[0], index: start + match.index }));
}

/** True for a row such as `ask: vector`, whatever its letter case. */
export function isSetting(row: Row, ...names: readonly string[]): boolean {
  return names.includes(row.name.toLowerCase());
}

/** Returns an error for the second of two rows with one name. */
export function findRepeatedName(rows: readonly Row[]): SketchResult<never> | null {
  for (const row of rows) {
    const first = rows.find(({ name }) => name === row.name);
    if (first === undefined || first === row) continue;
    const message = `Row ${first.line} is also named ${quoted(row.name)}. Rename or join them.`;
    return reject(row, row.text.search(/\S/), message);
  }
  return null;
}

/** Finds the name at the start of a row's text. */
export function nameRow(row: Omit<Row, 'name' | 'start'>): Row {
  const [all = '', beforeColon, inBrackets] = NAME.exec(row.text) ?? [];
  return { ...row, name: (beforeColon ?? inBrackets ?? '').trim(), start: all.length };
}

function splitLines(text: string): string[] {
  return text.replace(/^\ufeff/, '').split(/\r\n|[\n\r\u2028\u2029]/);
}

/** One emoji, or a part of one. */
export const EMOJI = String.raw`(?:\p{EPres}|\p{ExtPict}\ufe0f|\u200d\p{ExtPict})`;

const LETTER = String.raw`(?:[\p{L}\p{M}\p{N}_]|${EMOJI})`;
const NAME = new RegExp(
  String.raw`^\s*(?:(${LETTER}(?:${LETTER}|[' .・-])*):|\(?([\p{L}\p{M}\p{N}_]+)\):?(?=\s|$))`,
  'u',
);
