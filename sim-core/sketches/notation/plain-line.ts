/**
 * A line of a sketch in plain characters. The readers match the plain line, and columns and errors
 * refer to the line as it was written.
 */
import { toHalfWidth, toVisible } from '../../base/text/characters.ts';

/**
 * `visible` reads a line as it looks. `written` is the spelling of 0.4.0, which took an invisible
 * character for a space, and `composed` differs from that only in composing accents.
 */
export type Spelling = 'visible' | 'composed' | 'written';

export interface PlainLine {
  /** Typographic and full-width characters are replaced by plain ones. Tabs remain. */
  readonly text: string;
  readonly written: string;
  /** For each index in `text`, the index in `written`. It is empty if they are the same. */
  readonly offsets: readonly number[];
}

/** A mark, an invisible character, a skin tone, or a vowel or a final of Hangul. */
const ATTACHED = String.raw`(?!\xad)[\p{M}\p{Cf}\p{EMod}\u1160-\u11ff\ud7b0-\ud7ff]`;

/** What shows as one character: a flag, or a base with its marks and joined emoji. */
export const CLUSTER = new RegExp(
  String.raw`(?:\p{RI}{2}|[^])(?:\u200d\p{ExtPict}|${ATTACHED})*`,
  'gu',
);

export function toPlainLine(written: string, spelling: Spelling): PlainLine {
  if (/^[\t -~]*$/.test(written)) return { text: written, written, offsets: [] };
  if (spelling === 'written') {
    return { text: replaceTypographic(written.replaceAll('\u200d', ' ')), written, offsets: [] };
  }
  let text = '';
  const offsets: number[] = [];
  for (const { 0: cluster, index } of written.matchAll(CLUSTER)) {
    text += spelling === 'visible' ? toVisible(cluster) : cluster.normalize('NFC');
    while (offsets.length < text.length) offsets.push(index);
  }
  offsets.push(written.length);
  const plain = replaceTypographic(text);
  return { text: spelling === 'visible' ? replaceInputSigns(plain) : plain, written, offsets };
}

/** What word processors, slides and PDF files put in place of a keyboard's characters. */
const TYPOGRAPHIC: readonly (readonly [RegExp, string])[] = [
  [/[\u00ad\u2010-\u2015\u2212\u2500\u2501]/g, '-'],
  [/[\u00a0\u2000-\u200c\u202f\u205f\u2060\ufeff]|\u200d(?!\p{ExtPict})/gu, ' '],
  [/[\u00a6\u2223\u2502\u2503\u251c\u2524]/g, '|'],
  [/[\u201c-\u201e]/g, '"'],
  [/[\u2018\u2019\u2032]/g, "'"],
];

function replaceTypographic(line: string): string {
  const narrow = toHalfWidth(line).replace(/[\u2080-\u2089]/g, (digit) => digit.normalize('NFKC'));
  return TYPOGRAPHIC.reduce((text, [pattern, plain]) => text.replace(pattern, plain), narrow);
}

/** What an input method for Chinese or Japanese types for these keys. */
const INPUT_SIGNS = new Map([
  ['、', ','],
  ['。', '.'],
  ['ー', '-'],
  ['「', '['],
  ['」', ']'],
  ['【', '['],
  ['】', ']'],
  ['《', '<'],
  ['》', '>'],
]);

/** Quoted text stays as it is. So does `ー` in a Japanese word, where it lengthens a vowel. */
const INPUT_SIGN =
  /"[^"]*"|[\u3041-\u30fa]ー(?:ー*(?=[\u3041-\u30fa])|(?!ー))|[、。ー「」【】《》]/g;

function replaceInputSigns(line: string): string {
  return line.replace(INPUT_SIGN, (sign, index: number) => {
    // Between round brackets, a full stop or a bracket is part of the user's value.
    const isInValue = line.lastIndexOf('(', index) > line.lastIndexOf(')', index);
    return isInValue && !'、ー'.includes(sign) ? sign : (INPUT_SIGNS.get(sign) ?? sign);
  });
}
