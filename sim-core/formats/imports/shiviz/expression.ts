/**
 * Regular expressions from a user or a file. RE2 never backtracks, so one search costs at most the
 * length of the text times the size of the program. Repeated searches could still be quadratic.
 * Each search therefore sees only a window of whole lines, and is charged to a budget in advance.
 */
import { RE2JS, RE2JSException } from 're2js';
import { formatNumber } from '../../../base/text/format.ts';
import { err, ok, type Result } from '../../../base/result.ts';

const MAX_EXPRESSION_LENGTH = 1000;
const MAX_PROGRAM_SIZE = 2000;
/** A step is one instruction on one character. Most expressions need 50 to 500 per character. */
const STEPS_PER_CHARACTER = 2000;
const MIN_STEPS = 1_000_000;
const MAX_STEPS = 400_000_000;

/** Look-around or a back-reference. It is applied after escaped backslashes are removed. */
const UNSUPPORTED = /(?:^|[^\\])\(\?<?[=!]|\\[1-9]|\\k</;

export interface Match {
  readonly start: number;
  readonly end: number;
  /** The named groups that took part in the match. */
  readonly groups: ReadonlyMap<string, string>;
}

/** The steps that remain for all searches in a log. */
export interface Budget {
  steps: number;
}

export function createBudget(characters: number): Budget {
  return { steps: Math.min(MIN_STEPS + STEPS_PER_CHARACTER * characters, MAX_STEPS) };
}

/** Compiles an expression in JavaScript's syntax. An error completes "The expression …". */
export function compileExpression(source: string): Result<RE2JS> {
  if (source.length > MAX_EXPRESSION_LENGTH) {
    return err(`has more than ${formatNumber(MAX_EXPRESSION_LENGTH)} characters`);
  }
  if (UNSUPPORTED.test(source.replaceAll('\\\\', ''))) {
    return err('uses look-around or a back-reference, which Lightcone does not support');
  }
  try {
    // A lazy group at the end would match nothing, but ShiViz extends it to the end of the line.
    const whole = /[*+]\?\)$/.test(source) ? `${source}$` : source;
    const pattern = RE2JS.compile(RE2JS.translateRegExp(whole), RE2JS.MULTILINE);
    return pattern.programSize() > MAX_PROGRAM_SIZE ? err('is too complex') : ok(pattern);
  } catch (error) {
    if (!(error instanceof RE2JSException)) throw error;
    return err(`is not valid (${error.message})`);
  }
}

/** Returns the non-empty matches in a text. An error completes "The expression …". */
export function findMatches(pattern: RE2JS, text: string, budget: Budget): Result<Match[]> {
  const names = Object.keys(pattern.namedGroups());
  const matches: Match[] = [];
  let position = 0;
  let reach = 0;
  while (position < text.length) {
    // The window includes the previous character, so that `^` and `\b` keep their meaning.
    const from = Math.max(0, position - 1);
    const spareLine = findLineEnd(text, position + reach);
    const until = findLineEnd(text, spareLine + 1);
    budget.steps -= (until - from) * pattern.programSize();
    if (budget.steps < 0) return err('needs too much work for a log of this size');
    const matcher = pattern.matcher(text.slice(from, until));
    const isFound = matcher.find(position - from);
    // A match that reaches into the window's last line might continue beyond the window.
    if (until < text.length && (!isFound || from + matcher.end(0) > spareLine)) {
      reach = Math.max(2 * reach, until - position);
      continue;
    }
    if (!isFound) break;
    const start = from + matcher.start(0);
    const end = from + matcher.end(0);
    if (end > start) {
      const groups = new Map<string, string>();
      for (const name of names) {
        const group = matcher.group(name);
        if (group !== null) groups.set(name, group);
      }
      matches.push({ start, end, groups });
    }
    position = Math.max(end, start + 1);
    reach = end - start;
  }
  return ok(matches);
}

function findLineEnd(text: string, from: number): number {
  const end = text.indexOf('\n', from);
  return end < 0 ? text.length : end;
}
