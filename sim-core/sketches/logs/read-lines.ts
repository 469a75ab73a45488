/** What surrounds the rows of logs on a line: a comment, a full stop, and semicolons. */
import { quoted } from '../../base/text/quoted.ts';
import { nameRow, reject, type Row, type SketchResult } from '../notation/rows.ts';
import { MAX_SERVERS } from '../notation/logs.ts';

/** A comment has a word, unlike `index # 1 2` and the command `x <- 3`. */
const COMMENT =
  /(?<=[\s\d.])(?:(?:#|\/\/)(?=.*\p{L}|\s*$)|(?<=\s)(?:<-+|←)(?=\s*\p{L}[\p{L}\p{M}]))/gu;
const FULL_STOP = /(?<!\.)\.\s*$/;
/** `S2:`, `S2 (down):`, `S2 1` or `(b) 1`, but not the entry `t2`. */
const NEXT_ROW =
  /;(?=\s*\(?(?!t\d)\p{L}(?:[\p{L}\p{M}\w' ]*(?:\([^()]*\)\s*)?[:=]|\w*\)?\s+\d))/giu;
/** Semicolons between lists of terms, as in `1 1; 1 2`. */
const BETWEEN_LISTS = /;(?:(?<=\d[\s,]+\d+\s*;)(?=\s*\d)|(?<=\d\s*;)(?=\s*\d+[\s,]+\d))/g;
/** Enough for all servers and settings. Each row is as long as its line, so more would be slow. */
const MAX_ROWS = 2 * MAX_SERVERS;

/** Returns the rows on a line, without its comment and full stop. Characters keep their columns. */
export function splitLine(row: Row): Row[] {
  const text = row.text.slice(0, findOutsideBrackets(row, COMMENT)[0]).replace(FULL_STOP, '');
  const ends = findOutsideBrackets({ ...row, text }, NEXT_ROW).slice(0, MAX_ROWS);
  const others = ends.map((end, at) => {
    const own = ' '.repeat(end + 1) + text.slice(end + 1, ends[at + 1]);
    return nameRow({ ...row, text: own });
  });
  return [{ ...row, text: text.slice(0, ends[0]) }, ...others];
}

/** Returns an error for several logs without names on one line, which would read as one log. */
export function findJoinedLogs(servers: readonly Row[]): SketchResult<never> | null {
  for (const row of servers) {
    const [index] = findOutsideBrackets(row, BETWEEN_LISTS);
    if (index !== undefined) return reject(row, index, 'Put each server on its own row.');
  }
  return null;
}

/** Warns of a comment such as `<- leader`, whose author may expect it to change the answers. */
export function warnOfComments(typed: readonly Row[]): string[] {
  return typed.flatMap((row) => {
    const comment = row.text.slice(findOutsideBrackets(row, COMMENT)[0] ?? row.text.length);
    const word = /^\W*(leader|down|crashed)\b/i.exec(comment)?.[1]?.toLowerCase();
    if (word === undefined) return [];
    const advice = `To make it count, type ${quoted(`(${word})`)} after the server’s name.`;
    return `The comment in row ${row.line} is ignored. ${advice}`;
  });
}

/** Returns the positions of the matches after the row's name. */
function findOutsideBrackets({ text, start }: Row, pattern: RegExp): number[] {
  const positions = [...text.matchAll(pattern)].map(({ index }) => index);
  return positions.filter((at) => at >= start && !/[([⟨][^)\]⟩]*$/.test(text.slice(start, at)));
}
