/**
 * A protocol's source as one field of a link or run file: the version of the authoring API, a dot,
 * and the deflated source in base64url. The number is 100 higher if 0.2.0 cannot run the source.
 */
import { decodeBase64url, encodeBase64url } from '../base/base64url.ts';
import { err, ok, type Result } from '../base/result.ts';
import { decodeUtf8, encodeUtf8 } from '../base/utf8.ts';
import { API_VERSION } from '../base/api-version.ts';
import { deflate, inflate } from './deflate.ts';
import { IMPORTS_VERSION, MAX_BUNDLE_LENGTH } from './protocol-link.ts';
import {
  findSizeError,
  MAX_BUNDLE_BYTES,
  MAX_SOURCE_BYTES,
  RELEASED_RULES,
  splitSource,
} from './protocol-source.ts';

export const PACKED_CODE = /^\d{1,4}\.[\w-]{1,350000}$/;

export const DAMAGED_CODE =
  'The code in this link is damaged or cut off. Copy the whole link again.';

export function packCode(source: string): string {
  const isMarked = source.endsWith(RELEASED_RULES) && mayNeedCorrections(source);
  const isNew = splitSource(source).rest !== '' || (!isMarked && mayNeedCorrections(source));
  const text = isMarked && !isNew ? source.slice(0, -RELEASED_RULES.length) : source;
  return `${isNew ? IMPORTS_VERSION : API_VERSION}.${encodeBase64url(deflate(encodeUtf8(text)))}`;
}

function mayNeedCorrections(source: string): boolean {
  const code = source.replace(RELEASED_RULES, '');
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
  const hasImports = Number(version) === IMPORTS_VERSION;
  if (Number(version) !== API_VERSION && !hasImports) {
    const supported = `This Lightcone has version ${API_VERSION}, so update Lightcone.`;
    return err(`The code in this link needs version ${version} of the protocol API. ${supported}`);
  }
  const bytes = decodeBase64url(packed);
  const [max, limit] = hasImports ? [MAX_BUNDLE_BYTES, '2 MB'] : [MAX_SOURCE_BYTES, '100 kB'];
  const source = bytes === null ? 'damaged' : inflate(bytes, max);
  if (source === 'large') return err(`The code in this link is larger than the limit of ${limit}.`);
  if (source === 'damaged') return err(DAMAGED_CODE);
  const text = decodeUtf8(source);
  return ok(!hasImports && mayNeedCorrections(text) ? text + RELEASED_RULES : text);
}

/** False if the packed source is known, and has none of these patterns. */
export function mayMatch(code: string | null, patterns: readonly RegExp[]): boolean {
  const source = code === null ? null : unpackCode(code);
  return !source?.ok || patterns.some((pattern) => pattern.test(source.value));
}
