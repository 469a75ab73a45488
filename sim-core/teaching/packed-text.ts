/**
 * Packing of a small file into a link: the format number `1.`, followed by the text deflated and
 * base64url-encoded.
 */
import { decodeBase64url, encodeBase64url } from '../base/text/base64url.ts';
import { ok, err, type Result } from '../base/result.ts';
import { decodeUtf8, encodeUtf8 } from '../base/text/utf8.ts';
import { deflate, inflate } from '../spec/deflate.ts';
import { trimPunctuation } from '../spec/repair-link.ts';

const FORMAT = 1;

/**
 * Maximum length in characters. Some email and chat programs cut off longer links, so larger
 * content is sent as a file.
 */
export const MAX_PACKED_LENGTH = 6000;

const DAMAGED = 'This link is damaged or cut off. Copy the whole link again, or ask for the file.';

export function packText(text: string): string {
  return `${FORMAT}.${encodeBase64url(deflate(encodeUtf8(text)))}`;
}

/** @param maxLength the maximum number of characters in the text */
export function unpackText(packed: string, maxLength: number): Result<string> {
  const [, format, written = ''] =
    /^(\d{1,9})\.([\w-]+)$/.exec(trimPunctuation(packed.trim())) ?? [];
  if (format === undefined) return err(DAMAGED);
  if (Number(format) !== FORMAT) {
    return err(`This link was created by a newer version of Lightcone (link format ${format}).`);
  }
  const bytes = decodeBase64url(written);
  // Each character takes at most three bytes.
  const plain = bytes === null ? 'damaged' : inflate(bytes, 3 * maxLength);
  if (plain === 'damaged') return err(DAMAGED);
  return plain === 'large' ? err('The content of this link is too large.') : ok(decodeUtf8(plain));
}
