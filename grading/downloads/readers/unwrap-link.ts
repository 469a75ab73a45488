/**
 * Link unwrapping: reverses the encodings that mail filters, chats and course platforms apply to a
 * link. It only decodes text, and never fetches an address.
 */
import { decodeHTMLStrict } from 'entities/decode';
import { decodeBase64url } from '../../../sim-core/base/text/base64url.ts';
import { decodeUtf8 } from '../../../sim-core/base/text/utf8.ts';

/** A forwarded link collects one layer per filter. */
const MAX_LAYERS = 8;

/**
 * Decodes the links in a line. Use the result only to search for links, because other text may be
 * altered too. The result is a single line.
 */
export function unwrapLinks(line: string): string {
  let text = line;
  for (let layer = 0; layer < MAX_LAYERS; layer++) {
    const next = DECODERS.reduce((decoded, decode) => decode(decoded), text);
    if (next === text) break;
    text = next;
  }
  return text.replaceAll(/[\r\n]/g, ' ');
}

const DECODERS: readonly ((text: string) => string)[] = [
  (text) => decodeHTMLStrict(text),
  decodeBackslashes,
  // Soft hyphens, zero-width spaces and <wbr> let a long link wrap.
  (text) => text.replaceAll(/\p{Cf}|<wbr\s*\/?>/giu, ''),
  decodeProofpointV2,
  decodeProofpointV3,
  // Outlook Safe Links and Google redirects carry the link as a percent-encoded parameter.
  (text) => text.replaceAll(/%([2-7][\da-f])/gi, (_, hex: string) => decodeHex(hex)),
  (text) => text.replaceAll('answers=3D', 'answers='),
];

/** Escapes of JSON, JavaScript and Markdown. */
function decodeBackslashes(text: string): string {
  return text.replaceAll(
    /\\(?:u([\da-fA-F]{4})|x([\da-fA-F]{2})|([^\w\s]|_)|[nrt])/g,
    (_, unit?: string, byte?: string, punctuation?: string) => {
      const hex = unit ?? byte;
      return hex === undefined ? (punctuation ?? ' ') : decodeHex(hex);
    },
  );
}

/** URL Defense v2 percent-encodes the link, then writes `-` for `%` and `_` for `/`. */
function decodeProofpointV2(text: string): string {
  return text.replaceAll(/\/v2\/url\?(?:\w+=[^\s&]*&)*?u=([\w.~-]+)/g, (_, link: string) => {
    return `/?url=${link.replaceAll('-', '%').replaceAll('_', '/')}`;
  });
}

const RUN_LENGTHS = 'ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz0123456789-_';

/**
 * URL Defense v3 moves special characters to a base64url suffix. It leaves `*` in place of one
 * character, and `**A`, `**B` … in place of 2, 3 … characters.
 */
function decodeProofpointV3(text: string): string {
  return text.replaceAll(/\/v3\/__(\S+?)__;([\w-]*)/g, (_, link: string, suffix: string) => {
    const moved = [...decodeUtf8(decodeBase64url(suffix) ?? new Uint8Array())];
    const restored = link.replaceAll(/\*(?:\*([\w-]))?/g, (star: string, run?: string) => {
      const length = run === undefined ? 1 : RUN_LENGTHS.indexOf(run) + 2;
      return moved.splice(0, length).join('') || star;
    });
    return `/?url=${restored}&`;
  });
}

function decodeHex(hex: string): string {
  return String.fromCharCode(Number.parseInt(hex, 16));
}
