/**
 * Text encoding detection. PowerShell 5's `>` writes UTF-16 with a byte order mark, and other
 * programs omit the mark. All our formats start with an ASCII character, so a zero byte next to it
 * identifies UTF-16.
 */

/** Encoding names as `TextDecoder` spells them. */
export type Encoding = 'utf-8' | 'utf-16le' | 'utf-16be';

export function detectBomEncoding([first, second]: Uint8Array): Encoding {
  if ((first === 0xff && second === 0xfe) || (first !== 0 && second === 0)) return 'utf-16le';
  if ((first === 0xfe && second === 0xff) || (first === 0 && second !== 0)) return 'utf-16be';
  return 'utf-8';
}
