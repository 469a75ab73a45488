/** The parts of calls that workloads share, and the validation of replies. */
import type { Fields } from '../../sim-core/base/text/fields.ts';
import type { Json } from '../../sim-core/base/json.ts';
import { err, ok, type Result } from '../../sim-core/base/result.ts';
import { seconds, type Micros } from '../../sim-core/base/time.ts';
import { isList } from '../../sim-core/checkers/models/model.ts';
import type { Call, Reading, Script } from './workload.ts';

/** The part of a call that concerns its reply. */
export type ReplyReader = Pick<Call, 'replyFields' | 'read'>;

export const DEFAULT_TIMEOUT: Micros = seconds(5);

export const FINAL: Fields = { 'final?': true };

export const FINAL_READ: Fields = { type: 'read', isFinal: true };

/** For a reply without a result. */
export const ACKNOWLEDGEMENT: ReplyReader = { replyFields: [], read: () => ok(null) };

/** Returns a client that makes one call for each request. */
export function callOnce(toCall: (request: Fields) => Call): (request: Fields) => Script {
  return function* (request) {
    yield toCall(request);
  };
}

/** Returns the call that reads a whole set or counter. */
export function toRead({ isFinal }: Fields, reader: ReplyReader): Call {
  const details = isFinal === true ? FINAL : {};
  return {
    body: { type: 'read' },
    name: 'read',
    input: null,
    details,
    isReadOnly: true,
    ...reader,
  };
}

/**
 * For a reply with one field.
 * @param expected completes "should be …"
 * @param parse returns undefined if the field is malformed
 */
export function expectField(
  field: string,
  expected: string,
  parse: (value: Json) => Reading | undefined,
): ReplyReader {
  return {
    replyFields: [field],
    read(reply): Result<Reading> {
      const value = reply[field];
      if (value === undefined) return err(`"${field}" is missing`);
      const reading = parse(value);
      return reading === undefined ? err(`"${field}" should be ${expected}`) : ok(reading);
    },
  };
}

export function expectAnything(field: string): ReplyReader {
  return expectField(field, 'any value', (value) => value);
}

export function isInteger(value: Json | undefined): value is number {
  return Number.isSafeInteger(value);
}

/** Go writes an empty slice as null, and Maelstrom accepts that. */
export function parseList(value: Json): readonly Json[] | undefined {
  if (value === null) return [];
  return isList(value) ? value : undefined;
}
