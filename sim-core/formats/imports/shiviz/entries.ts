/**
 * The entries of a ShiViz log, by execution. An expression with the groups `host`, `clock` and
 * `event` finds them. Most logs have no expression, so their layout is inferred from the clocks.
 */
import { count } from '../../../base/text/format.ts';
import { err, ok, type Result } from '../../../base/result.ts';
import type { TextFile } from '../source.ts';
import { findClock, isHeader, parseClock, type ClockLine, type VectorClock } from './detect.ts';
import { findBadClocks, listPlaces, type Place } from './bad-clocks.ts';
import {
  compileExpression,
  createBudget,
  findMatches,
  type Budget,
  type Match,
} from './expression.ts';

export interface Entry {
  readonly host: string;
  readonly clock: VectorClock;
  readonly text: string;
  readonly file: string;
  /** The line of the clock, or the first line of the expression's match. */
  readonly line: number;
  readonly clockLine: number;
  /** The expression's other groups, or the text before the host. */
  readonly fields: { readonly [name: string]: string };
}

interface Execution {
  readonly name: string;
  readonly entries: Entry[];
}

export interface Log {
  /** There is at least one execution, and none is empty. */
  readonly executions: readonly Execution[];
  readonly hasExpression: boolean;
  readonly notices: readonly string[];
}

/** The part of a file that belongs to one execution. */
interface Section {
  readonly file: TextFile;
  readonly name: string;
  readonly text: string;
  /** The line of the file on which `text` starts. */
  readonly line: number;
}

const USUAL_DELIMITER = '^=== (?<trace>.*) ===[ \\t]*$';
const ENTRY_GROUPS = ['host', 'clock', 'event'];

/** @param given an expression that replaces the one in the header */
export function parseLog(files: readonly TextFile[], given: string | undefined): Result<Log> {
  const notices: string[] = [];
  const bodies = files.map((file) => removeHeader(file, notices));
  const header = bodies.find(({ expression }) => expression);
  const characters = files.reduce((sum, { text }) => sum + text.length, 0);
  const budget = createBudget(characters);
  const sections = bodies.flatMap(({ body, delimiter }) =>
    splitExecutions(body, delimiter || header?.delimiter, budget, notices),
  );

  const expression = given || header?.expression;
  let problem = '';
  if (expression) {
    const matched = matchEntries(sections, expression, createBudget(characters), notices);
    if (matched.ok) {
      return ok({
        executions: joinSections(sections, matched.value),
        hasExpression: true,
        notices,
      });
    }
    const place = given || !header ? '' : ` in the header of ${header.body.file.name}`;
    problem = `The regular expression${place} ${matched.error}. `;
    notices.push(`${problem}The log was read without it.`);
  }
  const executions = joinSections(sections, inferEntries(sections, notices));
  if (executions.length > 0) return ok({ executions, hasExpression: false, notices });
  return err(
    `${problem}No line has a host followed by its vector clock, such as: a {"a":1}. ` +
      'Put an expression with the groups host, clock and event on line 1, and leave line 2 empty.',
  );
}

/** Separates the header's two lines from the log, and removes a last line that was cut off. */
function removeHeader(
  file: TextFile,
  notices: string[],
): { body: Section; expression?: string; delimiter?: string } {
  let text = file.text.replaceAll('\r\n', '\n');
  const lastLine = text.lastIndexOf('\n') + 1;
  if (file.isCut || text.lastIndexOf('{"') > Math.max(lastLine - 1, text.lastIndexOf('}'))) {
    notices.push(`${file.name} is cut off on line ${countLines(text) + 1}. That line is left out.`);
    text = text.slice(0, lastLine);
  }
  const [first = '', second = ''] = text.trimStart().split('\n', 2);
  if (!isHeader(first)) return { body: { file, name: '', text, line: 1 } };
  // Some logs omit the header's second line.
  const delimiter = findClock(second) ? '' : second;
  const end = text.length - text.trimStart().length + first.length + 1 + delimiter.length;
  const body = { file, name: '', text: text.slice(end), line: countLines(text.slice(0, end)) + 1 };
  return { body, expression: first.trim(), delimiter: delimiter.trim() };
}

function splitExecutions(
  body: Section,
  delimiter: string | undefined,
  budget: Budget,
  notices: string[],
): Section[] {
  if (!delimiter && !body.text.includes('=== ')) return [body];
  const pattern = compileExpression(delimiter || USUAL_DELIMITER);
  const matches = pattern.ok ? findMatches(pattern.value, body.text, budget) : pattern;
  if (!matches.ok) {
    notices.push(`The expression that separates executions ${matches.error}. It was ignored.`);
    return [body];
  }
  const sections: Section[] = [];
  let { name, line } = body;
  let from = 0;
  for (const { start, end, groups } of matches.value) {
    sections.push({ ...body, name, line, text: body.text.slice(from, start) });
    name = groups.get('trace')?.trim() ?? '';
    line += countLines(body.text.slice(from, end));
    from = end;
  }
  return [...sections, { ...body, name, line, text: body.text.slice(from) }];
}

/** Returns the entries of each section. An error completes "The expression …". */
function matchEntries(
  sections: readonly Section[],
  expression: string,
  budget: Budget,
  notices: string[],
): Result<Entry[][]> {
  const pattern = compileExpression(expression);
  if (!pattern.ok) return pattern;
  const missing = ['host', 'clock'].find((name) => !(name in pattern.value.namedGroups()));
  if (missing) return err(`has no group (?<${missing}>…)`);
  const matched: Matched[] = [];
  for (const section of sections) {
    const matches = findMatches(pattern.value, section.text, budget);
    if (!matches.ok) return matches;
    matched.push(readMatches(section, matches.value));
  }
  const found = matched.map(({ entries }) => entries);
  if (found.every(({ length }) => length === 0)) return err('matches no entry');
  const hosts = listHosts(found.flat());
  const missed = sections.flatMap(({ file, text, line }, index) => {
    const lines = text.split('\n');
    const clocks = lines.map(findClock);
    const bad = findBadClocks(lines, clocks, hosts);
    return lines.flatMap((_, offset) => {
      const isMissed =
        (clocks[offset] || bad.has(offset)) && !matched[index]!.lines.has(line + offset);
      return isMissed ? { file: file.name, clockLine: line + offset } : [];
    });
  });
  notices.push(...describeUnusable(matched.flatMap(({ unusable }) => unusable)));
  if (missed.length > 0) {
    const clocks = count(missed.length, 'clock');
    notices.push(
      `Left out: ${clocks} that the expression does not match, on ${listPlaces(missed)}.`,
    );
  }
  return ok(found);
}

interface Matched {
  readonly entries: Entry[];
  readonly unusable: Place[];
  /** The lines that the matches cover. */
  readonly lines: Set<number>;
}

function readMatches(section: Section, matches: readonly Match[]): Matched {
  const matched: Matched = { entries: [], unusable: [], lines: new Set() };
  const file = section.file.name;
  let { line } = section;
  let counted = 0;
  for (const { start, end, groups } of matches) {
    line += countLines(section.text.slice(counted, start));
    counted = start;
    const [host = '', written = '', text = ''] = ENTRY_GROUPS.map((name) => groups.get(name));
    const whole = section.text.slice(start, end);
    const clockLine = line + countLines(whole.slice(0, Math.max(0, whole.indexOf(written))));
    for (let more = countLines(whole.trimEnd()); more >= 0; more--) matched.lines.add(line + more);
    const clock = parseClock(written.trim());
    const fields = Object.fromEntries([...groups].filter(([key]) => !ENTRY_GROUPS.includes(key)));
    const entry = { host: host.trim(), text, file, line, clockLine, fields };
    if (clock?.has(entry.host)) matched.entries.push({ ...entry, clock });
    else matched.unusable.push(entry);
  }
  return matched;
}

function describeUnusable(places: readonly Place[]): string[] {
  if (places.length === 0) return [];
  return [
    `Left out: ${count(places.length, 'entry')} with an unusable vector clock, on ` +
      `${listPlaces(places)}. A clock is a JSON object of whole numbers, and counts its own ` +
      'host from 1.',
  ];
}

function listHosts(clocks: readonly ({ readonly clock: VectorClock } | null)[]): Set<string> {
  const hosts = new Set<string>();
  for (const one of clocks) for (const host of one?.clock.keys() ?? []) hosts.add(host);
  return hosts;
}

const AMBIGUOUS =
  'The log starts and ends with text, so each text is assumed to follow its clock. If it ' +
  'precedes the clock, delete the text after the last clock.';

/** Returns the entries of each section. */
function inferEntries(sections: readonly Section[], notices: string[]): Entry[][] {
  const texts = sections.map(({ text }) => text.split('\n'));
  const found = texts.map((lines) => omitLookalikes(lines.map(findClock)));
  const hosts = listHosts(found.flat());
  const unusable: Place[] = [];
  const entries = sections.map((section, index) => {
    const lines = texts[index]!;
    const clocks = found[index]!;
    const bad = findBadClocks(lines, clocks, hosts);
    for (const offset of bad)
      unusable.push({ file: section.file.name, clockLine: section.line + offset });
    return attachTexts(section, { lines, clocks, bad }, notices);
  });
  notices.push(...describeUnusable(unusable));
  return entries;
}

interface ScannedLines {
  readonly lines: readonly string[];
  readonly clocks: readonly (ClockLine | null)[];
  readonly bad: ReadonlySet<number>;
}

/** An entry's text is the rest of its clock's line, the line before or the line after. */
function attachTexts(
  { file, line }: Section,
  { lines, clocks, bad }: ScannedLines,
  notices: string[],
): Entry[] {
  const found = clocks.flatMap((clock, index) => (clock ? [{ ...clock, index }] : []));
  if (found.length === 0) return [];
  const hasClock = (_: unknown, index: number): boolean => Boolean(clocks[index]) || bad.has(index);
  const readLine = (index: number): string =>
    hasClock('', index) ? '' : (lines[index] ?? '').trim();
  const isInline = 2 * found.filter(({ after }) => after.trim()).length > found.length;
  const startsWithText = readLine(lines.findIndex(hasClock) - 1) !== '';
  const isBefore = startsWithText && !readLine(lines.findLastIndex(hasClock) + 1);
  if (startsWithText && !isBefore && !isInline && !notices.includes(AMBIGUOUS))
    notices.push(AMBIGUOUS);
  return found.map(({ host, clock, before, after, index }) => {
    const prefix = before.trim();
    return {
      host,
      clock,
      text: isInline ? after.trim() : readLine(isBefore ? index - 1 : index + 1) || after.trim(),
      file: file.name,
      line: line + index,
      clockLine: line + index,
      fields: prefix === host ? {} : { prefix },
    };
  });
}

/**
 * A text such as `Set count to {"count":3}` looks like a host and its clock. In a log whose clocks
 * mostly stand alone on their lines, it is a text if that host never has such a line.
 */
function omitLookalikes(clocks: readonly (ClockLine | null)[]): readonly (ClockLine | null)[] {
  const found = clocks.filter((clock) => clock !== null);
  const alone = found.filter(({ host, before, after }) => before.trim() === host && !after.trim());
  if (2 * alone.length < found.length) return clocks;
  const hosts = new Set(alone.map(({ host }) => host));
  const isAlone = new Set<ClockLine | null | undefined>(alone);
  return clocks.map((clock, index) => {
    const isBesideClock = isAlone.has(clocks[index - 1]) || isAlone.has(clocks[index + 1]);
    if (clock && isBesideClock && !hosts.has(clock.host)) return null;
    // In `data {"a":1}`, the host is data, which has no counter.
    const name = clock?.before.trim() ?? '';
    const isOtherName = name !== clock?.host && /^[\w-]+$/.test(name) && !clock?.after.trim();
    return isOtherName ? null : clock;
  });
}

/** Joins the n-th execution of every file, because GoVector writes one file per process. */
function joinSections(sections: readonly Section[], entries: readonly Entry[][]): Execution[] {
  const executions: Execution[] = [];
  const counts = new Map<TextFile, number>();
  sections.forEach(({ file, name }, index) => {
    if (!entries[index]?.length) return;
    const n = counts.get(file) ?? 0;
    counts.set(file, n + 1);
    const execution = (executions[n] ??= { name: name || `Execution ${n + 1}`, entries: [] });
    for (const entry of entries[index]) execution.entries.push(entry);
  });
  return executions;
}

function countLines(text: string): number {
  let lines = 0;
  for (let at = text.indexOf('\n'); at >= 0; at = text.indexOf('\n', at + 1)) lines++;
  return lines;
}
