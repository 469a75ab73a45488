/**
 * The columns of a line in an editor. Widths follow Unicode Standard Annex 11: a wide character
 * takes two columns, and a combining mark none. Editors differ on tabs and on some characters.
 */
import { eastAsianWidth, eastAsianWidthType } from 'get-east-asian-width';
import { CLUSTER } from '../notation/plain-line.ts';
import { MAX_SKETCH_LENGTH } from '../notation/rows.ts';

/** One editor's choices. */
export interface Display {
  readonly tab: number;
  /** True to give a column to each spacing mark, such as most vowel signs of Hindi. */
  readonly hasSpacingMarks: boolean;
  /** True to measure the parts of an emoji one by one. */
  readonly splitsEmoji: boolean;
  /** Which characters of ambiguous width take two columns, as they do in East Asian fonts. */
  readonly widens: 'none' | 'symbols' | 'all';
}

export const USUAL_DISPLAY: Display = {
  tab: 8,
  hasSpacingMarks: false,
  splitsEmoji: false,
  widens: 'none',
};

/** With tabs this wide, each tab starts the next cell of a table. */
export const CELL_WIDTH = MAX_SKETCH_LENGTH;

/** Returns the column, from 0, of each index in the line and of its end. */
export function listColumns(line: string, display: Display): number[] {
  const columns: number[] = [];
  let column = 0;
  for (const cluster of line.match(CLUSTER) ?? []) {
    for (let unit = 0; unit < cluster.length; unit++) columns.push(column);
    column +=
      cluster[0] === '\t' ? display.tab - (column % display.tab) : measure(cluster, display);
  }
  return [...columns, column];
}

/** A soft hyphen is read as a hyphen, so it has a column. */
const ZERO_WIDTH = /(?!\xad)[\p{M}\p{Cf}\u1160-\u11ff\ud7b0-\ud7ff]/u;
const EMOJI_SEQUENCE = /^\p{RI}{2}|^\p{Emoji}.*(?:\ufe0f|\p{EMod}|\u200d\p{ExtPict})/u;
/** Annex 11 makes these narrow outside East Asian text. Otherwise `é` or `─` would be in doubt. */
const LETTER_OR_LINE = /[\p{L}\p{P}\xad\u2212\u2223\u2500-\u257f]/u;

export function measure(cluster: string, display: Display): number {
  if (cluster.length === 1 && cluster < '\x80') return 1;
  if (!display.splitsEmoji && EMOJI_SEQUENCE.test(cluster)) return 2;
  let width = 0;
  for (const character of cluster.normalize('NFC')) width += measureCharacter(character, display);
  return width;
}

function measureCharacter(character: string, { hasSpacingMarks, widens }: Display): number {
  if (ZERO_WIDTH.test(character)) return hasSpacingMarks && /\p{Mc}/u.test(character) ? 1 : 0;
  const ambiguousAsWide =
    widens === 'all' || (widens === 'symbols' && !LETTER_OR_LINE.test(character));
  return eastAsianWidth(character.codePointAt(0) ?? 0, { ambiguousAsWide });
}

/** True if the text has Chinese, Japanese or Korean characters, or full-width forms. */
export function isEastAsian(text: string): boolean {
  return (text.match(/[^\0-\u10ff\p{Emoji}]/gu) ?? []).some((character) => {
    return ['wide', 'fullwidth'].includes(eastAsianWidthType(character.codePointAt(0) ?? 0));
  });
}
