/**
 * The text of a user's file: UTF-8, or UTF-16 with a byte order mark, as PowerShell 5 writes it.
 * Any other encoding would be a guess, and a replaced byte could make two values equal.
 */
import { getBOMEncoding, legacyHookDecode, TextDecoder } from '@exodus/bytes/encoding-lite.js';
import { err, ok, type Result } from '../result.ts';

export const EMPTY_FILE_ERROR = 'This file is empty.';

export const ENCODING_ERROR =
  'The file is not UTF-8 text. Its encoding may be Windows-1252, GBK, Shift JIS, or UTF-16 ' +
  'without a byte order mark. Save it as UTF-8, or as “CSV UTF-8” in a spreadsheet.';

/**
 * Returns an error for a file that has another encoding, or only white space.
 * @param isCut true if the bytes may end within a character
 */
export function decodeFileText(bytes: Uint8Array, isCut = false): Result<string> {
  const decoder = new TextDecoder(getBOMEncoding(bytes) ?? 'utf-8', { fatal: true });
  let text: string;
  try {
    text = decoder.decode(bytes, { stream: isCut });
  } catch (error) {
    if (error instanceof TypeError) return err(ENCODING_ERROR);
    throw error;
  }
  // ASCII text in UTF-16 or UTF-32 is valid UTF-8, but no text file starts with a zero byte.
  if (text.slice(0, 2).includes('\0')) return err(ENCODING_ERROR);
  return /\S/.test(text) ? ok(text) : err(EMPTY_FILE_ERROR);
}

/**
 * An invalid byte becomes U+FFFD. Use this only to recognise or search a file, never to show it.
 */
export function decodeLoosely(bytes: Uint8Array): string {
  return legacyHookDecode(bytes);
}
