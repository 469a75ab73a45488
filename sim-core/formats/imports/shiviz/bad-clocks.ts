/**
 * Unusable vector clocks in a log without an expression. Such a line must be told from a text that
 * contains JSON, by the hosts that it names and by its position among the valid clocks.
 */
import { formatList } from '../../../base/text/format.ts';
import { compareNames } from '../../../base/names.ts';
import type { ClockLine } from './detect.ts';

export interface Place {
  readonly file: string;
  readonly clockLine: number;
}

/**
 * Returns the indexes of the lines that were meant to have a clock.
 * @param clocks the valid clock of each line
 * @param hosts the hosts that the valid clocks name
 */
export function findBadClocks(
  lines: readonly string[],
  clocks: readonly (ClockLine | null)[],
  hosts: ReadonlySet<string>,
): ReadonlySet<number> {
  const signs = lines.map((line, index) => (clocks[index] ? NO_SIGNS : readSigns(line, hosts)));
  const hasTextLines = alternatesWithText(lines, clocks, signs);
  const bad = new Set<number>();
  signs.forEach(({ followsHost, namesHost, hasClockShape }, index) => {
    const isTextPosition = hasTextLines && Boolean(clocks[index - 1] ?? clocks[index + 1]);
    const isBad = isTextPosition
      ? followsHost && namesHost
      : (followsHost || namesHost || hasClockShape) && !(hasTextLines && bad.has(index - 1));
    if (isBad) bad.add(index);
  });
  return bad;
}

/** A notice names this many lines, and counts the rest. */
const MAX_PLACES = 40;

/** Returns a text such as "line 3 and line 9 of a.log". */
export function listPlaces(places: readonly Place[]): string {
  const sorted = places.toSorted(
    (a, b) => compareNames(a.file, b.file) || a.clockLine - b.clockLine,
  );
  const named = sorted.slice(0, MAX_PLACES).map(({ file, clockLine }, index, all) => {
    return `line ${clockLine}${all[index + 1]?.file === file ? '' : ` of ${file}`}`;
  });
  const more = sorted.length - named.length;
  return formatList(more > 0 ? [...named, `${more} more`] : named);
}

/** True if an entry's text is on a line of its own. All texts may look like clocks. */
function alternatesWithText(
  lines: readonly string[],
  clocks: readonly (ClockLine | null)[],
  signs: readonly Signs[],
): boolean {
  const valid = [...clocks.keys()].filter((index) => clocks[index]);
  const alone = valid.filter((index) => !clocks[index]!.after.trim());
  const isText = (index: number): boolean =>
    !clocks[index] && Boolean(lines[index]?.trim()) && !signs[index]!.hasClockShape;
  const withText = alone.filter((index) => isText(index - 1) || isText(index + 1));
  if (2 * withText.length >= valid.length) return true;
  const lacksText = (by: number): number =>
    valid.filter((index) => clocks[index + by] || !lines[index + by]?.trim()).length;
  return (
    2 * alone.length >= valid.length && 4 * Math.min(lacksText(-1), lacksText(1)) < valid.length
  );
}

interface Signs {
  /** True if the word before the braces is a host, and if a host has a counter in them. */
  readonly followsHost: boolean;
  readonly namesHost: boolean;
  /** True for one word, followed by braces that are empty or start with a counter. */
  readonly hasClockShape: boolean;
}

const NO_SIGNS: Signs = { followsHost: false, namesHost: false, hasClockShape: false };
/** Only the start of a long line is searched. */
const MAX_LENGTH = 2000;

/** A host with a clock that was never set, is a list, or has lost its opening brace. */
const WITHOUT_BRACE = /^(\S+) +(?:null|nil|undefined|(?:map)?\[.*\]|".*\})$/;
const KEY = /["']([^"'\\]*)\\?["']\s*:|[{,]\s*([\w.-]+)\s*[:=]/g;

function readSigns(whole: string, hosts: ReadonlySet<string>): Signs {
  const line = whole.slice(0, MAX_LENGTH).trim();
  const brace = line.indexOf('{');
  if (brace < 0) {
    const followsHost = hosts.has(WITHOUT_BRACE.exec(line)?.[1] ?? '');
    return { followsHost, namesHost: false, hasClockShape: followsHost };
  }
  const before = line.slice(0, brace).trim();
  const braces = line.slice(brace);
  const word = before.split(/\s/).at(-1)!;
  const lastPart = word.split(/[[\]/:()]/).findLast((part) => part !== '') ?? '';
  return {
    followsHost: hosts.has(word) || hosts.has(lastPart),
    namesHost: [...braces.matchAll(KEY)].some(([, quoted, bare]) => hosts.has(quoted ?? bare!)),
    hasClockShape:
      word !== '' && word === before && /^\{\s*(?:\}$|"[^"]*"\s*:\s*"?-?\d)/.test(braces),
  };
}
