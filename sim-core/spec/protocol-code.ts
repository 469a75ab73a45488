/**
 * A protocol's source as one field of a link or run file: the version of the authoring API, a dot,
 * and the deflated source in base64url.
 */
import { decodeBase64url, encodeBase64url } from '../base/base64url.ts';
import { err, ok, type Result } from '../base/result.ts';
import { decodeUtf8, encodeUtf8 } from '../base/utf8.ts';
import { API_VERSION } from '../base/api-version.ts';
import { deflate, inflate } from './deflate.ts';

/** The scenario id of every run of a user's protocol. */
export const PROTOCOL_ID = 'playground/protocol';

/** Maximum size of a protocol's source, in bytes of UTF-8. */
export const MAX_SOURCE_BYTES = 100_000;

/** Maximum length of packed source. Any source within `MAX_SOURCE_BYTES` fits. */
export const MAX_CODE_LENGTH = 135_000;

export const PACKED_CODE = /^\d{1,4}\.[\w-]{1,135000}$/;

export const DAMAGED_CODE =
  'The code in this link is damaged or cut off. Copy the whole link again.';

export function packCode(source: string): string {
  return `${API_VERSION}.${encodeBase64url(deflate(encodeUtf8(source)))}`;
}

export function unpackCode(code: string): Result<string> {
  if (!PACKED_CODE.test(code)) return err(DAMAGED_CODE);
  const [version, packed = ''] = code.split('.');
  if (Number(version) !== API_VERSION) {
    const supported = `This Lightcone has version ${API_VERSION}, so update Lightcone.`;
    return err(`The code in this link needs version ${version} of the protocol API. ${supported}`);
  }
  const bytes = decodeBase64url(packed);
  const source = bytes === null ? 'damaged' : inflate(bytes, MAX_SOURCE_BYTES);
  if (source === 'large') return err('The code in this link is larger than the limit of 100 kB.');
  return source === 'damaged' ? err(DAMAGED_CODE) : ok(decodeUtf8(source));
}
