/**
 * A protocol's source as one field of a link or run file: the version of the format, a dot, and the
 * deflated source in base64url. The version decides the rules by which the source runs.
 */
import { decodeBase64url, encodeBase64url } from '../base/text/base64url.ts';
import { err, ok, type Result } from '../base/result.ts';
import { decodeUtf8, encodeUtf8 } from '../base/text/utf8.ts';
import { deflate, inflate } from './deflate.ts';
import { CODE_VERSION, hasOldRules, MAX_BUNDLE_LENGTH } from './protocol-link.ts';
import { findSizeError, FIRST_RULES, MAX_BUNDLE_BYTES, splitSource } from './protocol-source.ts';

export { hasOldRules } from './protocol-link.ts';

export const PACKED_CODE = /^\d{1,4}\.[\w-]{1,350000}$/;

export const DAMAGED_CODE =
  'The code in this link is damaged or cut off. Copy the whole link again.';

/** @param format an old one only to keep the mark of a stored run */
export function packCode(source: string, format = CODE_VERSION): string {
  return `${format}.${encodeBase64url(deflate(encodeUtf8(source)))}`;
}

/**
 * The release whose rules a source follows, or null for today's. In 0.2.0, `structuredClone` made
 * plain objects of errors and typed arrays, and `BigInt.asUintN` could be negative.
 */
export type OldRules = '0.2.0' | '0.4.0' | null;

export function getOldRules(source: string, code: string | undefined): OldRules {
  if (!hasOldRules(code)) return null;
  const isFirst = code?.startsWith('1.') && mayNeedCorrections(source);
  return isFirst || source.includes(FIRST_RULES) ? '0.2.0' : '0.4.0';
}

/** Returns the format in which 0.4.0 packed this source. */
export function findOldFormat(source: string): number {
  return splitSource(source).rest !== '' || mayNeedCorrections(source) ? 101 : 1;
}

function mayNeedCorrections(code: string): boolean {
  const hasBuiltIns = /\bcatch\b|\d(?:Clamped)?Array\b|DataView|(?<!throw new \w*)Error\b/;
  return code.includes('asUintN') || (code.includes('structuredClone') && hasBuiltIns.test(code));
}

/** Returns why no link can carry the source, or null. */
export function findPackingError(source: string): string | null {
  const error = findSizeError(source);
  // Even incompressible text of this length fits.
  if (error !== null || source.length < MAX_BUNDLE_LENGTH / 5) return error;
  const { length } = packCode(source);
  if (length <= MAX_BUNDLE_LENGTH) return null;
  const size = `${Math.ceil(length / 1000)} kB of a link`;
  return `With its imports, this protocol takes ${size}. The limit is 350 kB.`;
}

export function unpackCode(code: string): Result<string> {
  if (!PACKED_CODE.test(code)) return err(DAMAGED_CODE);
  const [version, packed = ''] = code.split('.');
  if (Number(version) !== CODE_VERSION && !hasOldRules(code)) {
    const supported = `This Lightcone reads format ${CODE_VERSION}, so update Lightcone.`;
    return err(`The code in this link has format ${version}. ${supported}`);
  }
  const bytes = decodeBase64url(packed);
  const source = bytes === null ? 'damaged' : inflate(bytes, MAX_BUNDLE_BYTES);
  if (source === 'large') return err('The code in this link is larger than the limit of 2 MB.');
  return source === 'damaged' ? err(DAMAGED_CODE) : ok(decodeUtf8(source));
}

/** False if the packed source is known, and has none of these patterns. */
export function mayMatch(code: string | null, patterns: readonly RegExp[]): boolean {
  const source = code === null ? null : unpackCode(code);
  return !source?.ok || patterns.some((pattern) => pattern.test(source.value));
}
