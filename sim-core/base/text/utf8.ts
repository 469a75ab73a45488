/**
 * UTF-8 in links and traces; `file-text.ts` decodes users' files. A lone surrogate is encoded as
 * U+FFFD, as is standard. Decoding accepts any bytes and never throws.
 *
 * The engine must run with only the language's built-ins. `@exodus/bytes` cannot: its build for
 * browsers needs `TextEncoder` as it loads, and fails if that belongs to another realm.
 */
export function encodeUtf8(text: string): Uint8Array {
  const bytes: number[] = [];
  for (const character of text) {
    const point = character.codePointAt(0) ?? REPLACEMENT;
    push(bytes, point >= 0xd800 && point <= 0xdfff ? REPLACEMENT : point);
  }
  return Uint8Array.from(bytes);
}

const REPLACEMENT = 0xfffd;

function push(bytes: number[], point: number): void {
  if (point < 0x80) bytes.push(point);
  else if (point < 0x800) bytes.push(0xc0 | (point >> 6), tail(point));
  else if (point < 0x10000) bytes.push(0xe0 | (point >> 12), tail(point >> 6), tail(point));
  else bytes.push(0xf0 | (point >> 18), tail(point >> 12), tail(point >> 6), tail(point));
}

function tail(bits: number): number {
  return 0x80 | (bits & 0x3f);
}

export function decodeUtf8(bytes: Uint8Array, from = 0, until = bytes.length): string {
  const parts: string[] = [];
  let offset = from;
  while (offset < until) {
    const { point, length } = decodeCodePoint(bytes, offset, until);
    parts.push(String.fromCodePoint(point));
    offset += length;
  }
  return parts.join('');
}

/** Decodes the code point at an offset. An invalid sequence gives U+FFFD with length 1. */
function decodeCodePoint(bytes: Uint8Array, offset: number, until: number) {
  const first = bytes[offset]!;
  if (first < 0x80) return { point: first, length: 1 };
  const length = first >= 0xf0 && first < 0xf5 ? 4 : first >= 0xe0 ? 3 : first >= 0xc2 ? 2 : 0;
  if (length === 0 || first >= 0xf5 || offset + length > until) return INVALID;
  let point = first & (0xff >> (length + 1));
  for (let i = 1; i < length; i++) {
    const next = bytes[offset + i]!;
    if ((next & 0xc0) !== 0x80) return INVALID;
    point = (point << 6) | (next & 0x3f);
  }
  const overlong = point < (length === 2 ? 0x80 : length === 3 ? 0x800 : 0x10000);
  const forbidden = (point >= 0xd800 && point <= 0xdfff) || point > 0x10ffff;
  return overlong || forbidden ? INVALID : { point, length };
}

const INVALID = { point: REPLACEMENT, length: 1 };
