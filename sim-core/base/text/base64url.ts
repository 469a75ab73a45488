/**
 * Base64url without padding (RFC 4648 section 5), which passes through URLs, mail and chat
 * unchanged. The encoding is canonical, so a link has exactly one spelling.
 */
import { fromBase64url } from '@exodus/bytes/base64.js';

export { toBase64url as encodeBase64url } from '@exodus/bytes/base64.js';

/** Returns null if `encodeBase64url` could not have produced the text. */
export function decodeBase64url(text: string): Uint8Array | null {
  try {
    return fromBase64url(text, { padding: false });
  } catch {
    return null;
  }
}
