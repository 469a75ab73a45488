/**
 * Jepsen's log lines, as in `history.txt` and `jepsen.log`: a process, a type, a function, a value
 * in EDN and perhaps an error. Other lines are skipped. One that looks like an entry is a gap.
 */
import { toHalfWidth, toVisible } from '../../../base/text/characters.ts';
import { getFields } from '../../../base/text/fields.ts';
import { countLarge } from '../../../base/text/format.ts';
import type { Json } from '../../../base/json.ts';
import { quoted } from '../../../base/text/quoted.ts';
import { err, ok, withLine, type Result } from '../../../base/result.ts';
import type { Gap } from '../checkable.ts';
import { convertAtom } from '../edn/atoms.ts';
import { isTooDeep, readEdnPrefix, TOO_DEEP } from '../edn/read.ts';
import type { TextFile } from '../source.ts';
import { describeCut, type Located } from '../entries.ts';

const FIELDS = String.raw`(\d+|:[\w-]+)[ \t]+:(invoke|ok|fail|info)[ \t]+(\S+)`;
const LOGGED = new RegExp(String.raw`jepsen\.(?:util|print)(?: -|:)?[ \t]+${FIELDS}`);
const BARE = new RegExp(String.raw`^[ \t]*${FIELDS}`, 'm');
/** A process and a type in any spelling, or a type and a function after any prefix. */
const ALMOST = [
  /^\s*(?:\d+\s+(?::|(?:invoke|ok|fail|info)\b))/i,
  /^\s*(?![#;]|\/\/)\S+(?<!:type)[\s,;|]+(?::?(?:invoke|ok|fail)|:info)[\s,;|]/,
  /(?:^|\d|(?<!:type)\s):(?:invoke|ok|fail|info)\s*:\w/,
];
/** A log's other messages may look like these, but a history of lines has only entries. */
const ALMOST_BARE = [/type"?[\s:]+"?:?(?:invoke|ok|fail|info)\b/, /^\s*\w*\d[\s,;|]+\S+[\s,;|]+\S/];
const ANOTHER_ENTRY = new RegExp(String.raw`(?:^|\s)\d+[ \t]+:(?:invoke|ok|fail|info)[ \t]+:`);
/** What follows in a log may repeat entries. */
const ANALYSIS = /Run complete|Analyzing|Analysis (?:complete|invalid)/;
const LOGGER = /jepsen\.(?:util|print)(?: -|:)?/;
const TIME = /\d{4}-\d\d-\d\d[T ]\d\d:\d\d:\d\d(?:[.,]\d{1,9})?/;
const TEST_START = /jepsen\.core(?: -|:)? Running test/;

export function hasHistoryLines(text: string): boolean {
  return LOGGED.test(text) || BARE.test(text);
}

export function isLoggedLine(text: string): boolean {
  return LOGGED.test(text);
}

/** Returns the text after an entry's function: its value, and perhaps its error. */
export function cutValueText(line: string): string {
  const match = LOGGED.exec(line) ?? BARE.exec(line);
  return match ? line.slice(match.index + match[0].length).trim() : '';
}

/** Returns each entry as the map that `history.edn` would have. */
export function readLines(file: TextFile): Result<{ values: Located[]; gaps: Gap[] }> {
  // A log's analysis may repeat part of the history, without the logger's prefix.
  const pattern = LOGGED.test(file.text) ? LOGGED : BARE;
  const lines = file.text.split('\n');
  const values: Located[] = [];
  const skipped: number[] = [];
  const overlong: number[] = [];
  const finish = (...others: Gap[]) => {
    const unread = [
      ...describeLines(skipped, lines, SKIPPED),
      ...describeLines(overlong, lines, OVERLONG),
    ];
    return ok({ values, gaps: [...unread, ...others] });
  };
  let isCut = file.isCut ?? false;
  let isAnalysis = false;
  for (const [index, text] of lines.entries()) {
    const line = index + 1;
    const match = pattern.exec(text);
    if (!match && values.length > 0 && TEST_START.test(text)) {
      const sentence = `A second test starts on line ${line}. It was not read. Split the file.`;
      return finish({ sentence, undermines: 'holds' });
    }
    isAnalysis = !match && pattern === LOGGED && (isAnalysis || ANALYSIS.test(text));
    const read = match && readLine(match, pattern === BARE ? values.length : null);
    if (match && !read && isTooDeep(cutValueText(text))) return err(withLine(line, TOO_DEEP));
    // The last line has no line break, so it may be incomplete.
    if (line === lines.length && (isCut || read === null)) {
      isCut ||= match !== null || (text.trim() !== '' && values.at(-1)?.line === index);
    } else if (read !== null) values.push({ value: read.value, line });
    else if (match) {
      const rest = text.slice(match.index + match[0].length).trim();
      return err(withLine(line, `the value must be EDN, such as [1 2], not ${quoted(rest)}.`));
    }
    const isExplained = isAnalysis || (isCut && line === lines.length);
    if (isExplained) continue;
    if (hasUnreadEntry(text, match, pattern === BARE)) skipped.push(line);
    else if (read?.hasExtraText) overlong.push(line);
  }
  const last = values.at(-1)?.line ?? 0;
  if (isCut) return finish(describeCut(last));
  if (last < lines.length || !mayHaveLostDigits(values, lines.at(-1) ?? '')) return finish();
  const sentence = `Line ${last} has no line break, so its number may be cut off. End the line.`;
  return finish({ sentence, undermines: 'both', line: last });
}

/** True if the last line ends with the first digits of another entry's value. */
function mayHaveLostDigits(values: readonly Located[], text: string): boolean {
  const [digits] = /\d+$/.exec(text) ?? [];
  if (digits === undefined) return false;
  const longer = new RegExp(String.raw`(?<!\d)${digits}\d`);
  return values.some(({ value }) => longer.test(JSON.stringify(getFields(value)['value'])));
}

function hasUnreadEntry(text: string, match: RegExpExecArray | null, isBare: boolean): boolean {
  if (match) return ANOTHER_ENTRY.test(text.slice(match.index + match[0].length));
  const message = toHalfWidth(toVisible(text.split(LOGGER).at(-1)!));
  const isFound = (pattern: RegExp): boolean => pattern.test(message);
  return ALMOST.some(isFound) || (isBare && ALMOST_BARE.some(isFound));
}

const SKIPPED = {
  problem: 'seems to have an entry that was not read',
  advice: 'An entry is like “0 :ok :read 1”.',
};

const OVERLONG = {
  problem: 'has text after its value, which was not checked',
  advice: 'Write a key and a value as [x 1], and put text with spaces in quotes.',
};

function describeLines(
  numbers: readonly number[],
  lines: readonly string[],
  { problem, advice }: typeof SKIPPED,
): Gap[] {
  const [first] = numbers;
  if (first === undefined) return [];
  const others =
    numbers.length > 1 ? ` (and ${countLarge(numbers.length - 1, 'similar line')})` : '';
  const text = quoted(lines[first - 1]!.trim().replace(/\s+/g, ' '));
  const sentence = `Line ${first}${others} ${problem}: ${text}. ${advice}`;
  const line = numbers.find((number) => !isLoneRead(lines[number - 1]!)) ?? Infinity;
  return [{ sentence, undermines: 'both', line }];
}

/** True if a line was skipped whole, and its only entry is a read, which changes nothing. */
function isLoneRead(text: string): boolean {
  const message = text.split(LOGGER).at(-1)!;
  const isRead = /^\s*\S+\s+\S+\s+:?(?:read|get)\s+[^:]*$/.test(message);
  return (
    isRead &&
    !BARE.test(message) &&
    !/\b(?:invoke|ok|fail|info)\b.*\b(?:invoke|ok|fail|info)\b/.test(message)
  );
}

/** Jepsen prints an error after a tab. Even a call that succeeded may have one, such as a miss. */
const LOGGED_ERROR = /^\t(?::|\[:|\{:)/;
const COMMENT = /^\s+(?:;|#\s|\/\/)/;

/**
 * Returns null if the entry needs a value and has none that can be read.
 * @param index null for a log, whose threads may write in another order than the history's
 */
function readLine(
  match: RegExpExecArray,
  index: number | null,
): { value: Json; hasExtraText: boolean } | null {
  const [fields, process = '', type = '', f = ''] = match;
  const text = match.input.slice(match.index + fields.length).trim();
  const read = readEdnPrefix(text);
  if (!read && (text === '' || type === 'invoke' || type === 'ok')) return null;
  // Old versions print the nemesis's strings without quotes.
  const isFreeText = !read || (process[0] === ':' && read.rest.startsWith(' '));
  const rest = isFreeText ? '' : read.rest.trim();
  const error = readEdnPrefix(rest);
  const [time] = TIME.exec(match.input.slice(0, match.index)) ?? [];
  const value = {
    process: convertAtom(process),
    type,
    f: f === 'nil' ? null : f,
    value: isFreeText ? text : read.value,
    error: error?.rest === '' ? error.value : rest || null,
    ...(index === null ? {} : { index }),
    ...(time === undefined ? {} : { time }),
    // A line does not show whether a Kafka consumer rewinds.
    ...(f === ':assign' && { 'seek-to-beginning?': 'unknown' }),
  };
  const after = read?.rest ?? '';
  const mayHaveError =
    type === 'fail' || type === 'info' || (type === 'ok' && LOGGED_ERROR.test(after));
  return { value, hasExtraText: rest !== '' && !mayHaveError && !COMMENT.test(after) };
}
