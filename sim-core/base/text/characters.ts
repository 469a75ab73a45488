/** Characters that look like others, or like nothing, in sketches and histories. */

/** Zero-width spaces, byte order marks, and the marks that set a text's direction. */
const INVISIBLE = /[\u061c\u180e\u200b\u200e\u200f\u202a-\u202d\u2060-\u2064\u2066-\u2069\ufeff]/g;

/** A joiner stays before an emoji, because it makes one picture of two. */
const JOINER = /[\u200c\u200d](?!\p{Extended_Pictographic})/gu;

/** Removes invisible characters, and gives each accented letter its composed spelling. */
export function toVisible(text: string): string {
  return text.replace(INVISIBLE, '').replace(JOINER, '').normalize('NFC');
}

/**
 * False if `toVisible` changes no part of a text, even after its escapes are replaced. It changes
 * nothing in Latin-1, and an engine rules out a string of such bytes without a scan.
 */
export function mayHaveVariants(text: string): boolean {
  return /[\u0100-\uffff]/.test(text) || text.includes('\\u');
}

/** The forms of ASCII characters that an input method for Chinese, Japanese or Korean types. */
const FULL_WIDTH = /[\u3000\uff01-\uff5e]/g;

export function hasFullWidth(text: string): boolean {
  return text.search(FULL_WIDTH) >= 0;
}

/** Replaces each full-width form by its ASCII character. */
export function toHalfWidth(text: string): string {
  return text.replace(FULL_WIDTH, (character) => character.normalize('NFKC'));
}
