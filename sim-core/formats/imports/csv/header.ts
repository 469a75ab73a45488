/** The header row of a history in CSV. It decides the separator, and title lines may precede it. */
import { toHalfWidth } from '../../../base/text/characters.ts';
import { FULL_WIDTH_SEPARATORS } from './full-width.ts';
import { readDirective, SEPARATORS } from './separators.ts';

export interface Header {
  /** The index of its line. */
  readonly index: number;
  readonly separator: string;
}

/** A header has all of these, or all but one. */
const MAIN_COLUMNS = ['process', 'type', 'f', 'value'];

const ALIASES = new Map(
  Object.entries({
    client: 'process',
    thread: 'process',
    function: 'f',
    operation: 'f',
    op: 'f',
    timestamp: 'time',
    ts: 'time',
    final: 'final?',
  }),
);

const SEARCHED_LENGTH = 65_536;

export function findHeader(text: string): Header | null {
  const { stated, body } = readDirective(text.slice(0, SEARCHED_LENGTH));
  // A spreadsheet may keep the directive as a row, and then save with another separator.
  const separators = [...(stated ?? []), ...SEPARATORS, ...FULL_WIDTH_SEPARATORS];
  for (const [index, line] of body.split(/\r\n?|\n/).entries()) {
    const separator = separators.find((one) => line.includes(one) && isHeader(line.split(one)));
    if (separator !== undefined) return { index, separator };
  }
  return null;
}

export function isHeader(cells: readonly string[]): boolean {
  const names = nameColumns(cells);
  return MAIN_COLUMNS.filter((name) => !names.includes(name)).length <= 1;
}

/** Returns Jepsen's name for each heading. An alias counts unless that name has its own column. */
export function nameColumns(headings: readonly string[]): string[] {
  const names = headings.map((one) =>
    toHalfWidth(one).replaceAll('"', '').trim().replace(/^:/, '').toLowerCase(),
  );
  return names.map((name) => {
    const usual = ALIASES.get(name) ?? name;
    return names.includes(usual) ? name : usual;
  });
}

/** True if a line has an entry's type between separators. */
export function hasEntryRow(text: string): boolean {
  return /(?:^|[\t;,|])[ "]*:?(?:invoke|ok|fail|info)[ "]*[\t;,|]/im.test(text);
}

/** True for the rows of a history, whatever its header says. */
export function hasInvocationRow(text: string): boolean {
  const start = text.slice(0, SEARCHED_LENGTH);
  return (
    /^(?:[\w" ]*[\t;,|]){0,4}[ "]*:?invoke[ "]*[\t;,|]/im.test(start) && hasCompletionRow(start)
  );
}

function hasCompletionRow(text: string): boolean {
  return /(?:^|[\t;,|])[ "]*:?ok[ "]*[\t;,|]/im.test(text);
}
