/**
 * Reader of the entries in a row of logs. An entry is a term (`2`, `t2`), a term with a command
 * (`2:x`, `(2,x)`), or a term with its index in either order (`3.2`, `<3,2>`, `<2,3,x>`).
 */
import { quoted } from '../../base/text/quoted.ts';
import { accept, reject, rejectLongName, isTooLong } from '../notation/rows.ts';
import type { Row, SketchResult, Word } from '../notation/rows.ts';
import { MAX_ENTRIES, MAX_NUMBER } from '../notation/logs.ts';

export interface TypedEntry {
  /** The position in the row's text. */
  readonly index: number;
  /** None for a hole. Of two numbers, one is the term and the other is the index. */
  readonly numbers: readonly number[];
  readonly command: string;
}

/** It may contain an arrow and end in arguments, as in `1:x<-3` and `1:put(x,3)`. */
const WORD = /(?:<-|->|[^\s,;|()[\]{}<>⟨⟩])+(?:\([^()]*\))?/g;
/** Innermost brackets, apart from a command's arguments. */
const GROUP =
  /(?<![\p{L}\p{M}\d])[([{<⟨](?:<-|->|(?<=[\p{L}\p{M}])\([^()]*\)|[^()[\]{}<>⟨⟩])*[)\]}>⟩]/gu;
const EMPTY_CELL = /(?<=\|)\s+(?=\|)/g;
const TOKEN = new RegExp(`(${GROUP.source})|${EMPTY_CELL.source}|${WORD.source}`, 'gu');

const BLANK = /^(?:[_-]+|\s+)$/;
const NOTHING = /^(?:empty|none|∅)$/i;
const NUMBERED = /^t?(\d+)(?:[./:@]t?(\d+))?(?:[:/=]?(\p{L}.*)|\((.*)\))?$/iu;

/** True if the row has several bracketed entries, so that `(1,2)` is not a list of two terms. */
export function hasTuples({ text, start }: Row): boolean {
  return [...text.slice(start).matchAll(GROUP)].length > 1;
}

/** Omits the holes at the end, which only pad a table. */
export function readEntries(row: Row, usesTuples: boolean): SketchResult<TypedEntry[]> {
  const entries: TypedEntry[] = [];
  for (const fields of splitEntries(row, usesTuples)) {
    const entry = readEntry(row, fields);
    if (!entry.ok) return entry;
    entries.push(entry.value);
  }
  const log = entries.slice(0, entries.findLastIndex(({ numbers }) => numbers.length > 0) + 1);
  const extra = log[MAX_ENTRIES];
  if (extra === undefined) return accept(log);
  const advice = 'Leave out the first ones, and give the indices in a row such as “index: 10 11”.';
  return reject(row, extra.index, `A log can have ${MAX_ENTRIES} entries. ${advice}`);
}

/** Returns the fields of each entry. */
function splitEntries({ text, start }: Row, usesTuples: boolean): Word[][] {
  const entries = [...text.slice(start).matchAll(TOKEN)].flatMap((token) => {
    const index = start + token.index;
    if (token[1] === undefined) return [[{ text: token[0], index }]];
    const fields = [...token[1].slice(1, -1).matchAll(WORD)].map((field) => {
      return { text: field[0], index: index + 1 + field.index };
    });
    const hasCommand = fields.length <= 3 && fields.some(isCommand);
    if (!usesTuples && !hasCommand) return fields.map((field) => [field]);
    return [fields.length > 0 ? fields : [{ text: '_', index }]];
  });
  return entries.filter((fields) => !fields.every((field) => NOTHING.test(field.text)));
}

function isCommand({ text }: Word): boolean {
  return !NUMBERED.test(text) && !BLANK.test(text);
}

function readEntry(row: Row, fields: readonly Word[]): SketchResult<TypedEntry> {
  const index = fields[0]?.index ?? row.start;
  if (fields.every(({ text }) => BLANK.test(text))) {
    return accept({ index, numbers: [], command: '' });
  }
  const numbers: number[] = [];
  const words: string[] = [];
  for (const field of fields) {
    const match = words.length > 0 && numbers.length > 0 ? null : NUMBERED.exec(field.text);
    const [, first, second, suffix, argument] = match ?? [];
    const found = [first, second].filter((digits) => digits !== undefined).map(Number);
    if (found.some((number) => number < 1 || number > MAX_NUMBER)) {
      const range = `Terms and indices go from 1 to ${MAX_NUMBER}.`;
      return reject(row, field.index, `${range} Type “_” for a missing entry.`);
    }
    numbers.push(...found);
    const word = match ? (suffix ?? argument) : field.text;
    if (word) words.push(word);
  }
  if (numbers.length === 0 || numbers.length > 2) {
    const typed = quoted(fields.map(({ text }) => text).join(','));
    const advice = 'Type its term, such as “2”, or its term and command, such as “2:x”.';
    return reject(row, index, `${typed} is not a log entry. ${advice}`);
  }
  const command = words.join(' ');
  if (isTooLong(command)) return rejectLongName(row, index, command);
  return accept({ index, numbers, command });
}
