/**
 * Packing of interventions into one short link field: `2.` followed by the list as canonical JSON,
 * deflated and base64url-encoded. An intervention on one message is written as a row. Any other is
 * written as an object:
 *
 *   [["delay","A","server","put",0,0,10000],{"at":400000,"do":"fault","fault":{…}}]
 *
 * The leading number is the format. Format 1 had only rows. Other formats are rejected.
 */
import { decodeBase64url, encodeBase64url } from '../base/text/base64url.ts';
import { canonical, type Json } from '../base/json.ts';
import { err, type Result } from '../base/result.ts';
import { decodeUtf8, encodeUtf8 } from '../base/text/utf8.ts';
import type { Intervention } from '../kernel/schedule/interventions.ts';
import { quoted } from '../base/text/quoted.ts';
import { deflate, inflate } from './deflate.ts';

export const MAX_INTERVENTIONS = 500;

/** Maximum total length of all interventions, in characters of canonical JSON. */
export const MAX_INTERVENTIONS_LENGTH = 65_536;

const FORMAT = 2;
/** Inflation limit: the maximum number of characters, at three bytes each. */
const MAX_BYTES = 3 * MAX_INTERVENTIONS_LENGTH;

const DAMAGED = 'The interventions in this link are damaged or cut off. Copy the whole link again.';
const LARGE = 'The interventions in this link exceed the size limit.';

/** A live run writes its link every second, and its list rarely changes. */
const packedLists = new WeakMap<readonly Intervention[], string>();

export function packInterventions(interventions: readonly Intervention[]): string {
  const packed =
    packedLists.get(interventions) ??
    encodeBase64url(deflate(encodeUtf8(canonical(interventions.map(toRow)))));
  packedLists.set(interventions, packed);
  return `${FORMAT}.${packed}`;
}

export function unpackInterventions(
  text: string,
  parseInterventions: (input: unknown) => Result<readonly Intervention[]>,
): Result<readonly Intervention[]> {
  const [, format, packed] = /^(\d{1,9})\.(.*)$/.exec(text) ?? [];
  if (format === undefined || packed === undefined) return err(DAMAGED);
  if (Number(format) < 1 || Number(format) > FORMAT) return err(describeUnknownFormat(format));
  const bytes = decodeBase64url(packed);
  const inflated = bytes === null ? 'damaged' : inflate(bytes, MAX_BYTES);
  if (inflated === 'damaged') return err(DAMAGED);
  if (inflated === 'large') return err(LARGE);
  const rows = tryParseJson(decodeUtf8(inflated));
  return Array.isArray(rows) ? parseInterventions(rows.map(fromRow)) : err(DAMAGED);
}

function describeUnknownFormat(format: string): string {
  return Number(format) > FORMAT
    ? 'This link was created by a newer version of Lightcone. Its interventions are in format ' +
        `${format}, and this version reads formats up to ${FORMAT}.`
    : `The interventions in this link are in the unknown format ${quoted(format)}.`;
}

/** Name of the field that follows the message identifier in a row. */
const LAST_FIELD: ReadonlyMap<unknown, string> = new Map([
  ['delay', 'by'],
  ['deliver', 'at'],
  ['dropAt', 'at'],
  ['hold', 'at'],
  ['release', 'at'],
]);

function toRow(one: Intervention): Json {
  switch (one.do) {
    case 'drop':
    case 'duplicate':
    case 'last':
      return [one.do, one.from, one.to, one.type, one.n, one.copy];
    case 'delay':
      return [one.do, one.from, one.to, one.type, one.n, one.copy, one.by];
    case 'deliver':
    case 'dropAt':
    case 'hold':
    case 'release':
      return [one.do, one.from, one.to, one.type, one.n, one.copy, one.at];
    default:
      // Every intervention is plain data.
      return one as unknown as Json;
  }
}

/** Converts a row to an object without validating it. The schema does that afterwards. */
function fromRow(row: unknown): unknown {
  if (!Array.isArray(row)) return row;
  const [kind, from, to, type, n, copy, last, ...more] = row as unknown[];
  const name = { do: kind, from, to, type, n, copy };
  if (last === undefined) return name;
  const further = more.length > 0 ? { more } : {};
  return { ...name, [LAST_FIELD.get(kind) ?? 'more']: last, ...further };
}

function tryParseJson(text: string): unknown {
  try {
    return JSON.parse(text);
  } catch {
    return undefined;
  }
}
