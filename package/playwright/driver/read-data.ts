/**
 * Packed values (`conventions/packed.ts`) as a test reads them. A protocol's classes exist only in
 * its own runtime, so an instance becomes a plain object, set, map or array.
 */
import { ESCAPED_FIELDS } from '../../../sim-core/authoring/program/payload.ts';
import { getFields, isObject, type Fields } from '../../../sim-core/base/text/fields.ts';
import type { Json } from '../../../sim-core/base/json.ts';
import {
  formatKey,
  isOwnKey,
  ITEMS,
  LITERAL,
  MAP,
  SET,
} from '../../../sim-core/conventions/packed.ts';
import type { TraceEvent } from '../../../sim-core/trace/event.ts';
import type { Data } from './scenario-types.ts';

/** Leaves out the runtime's own fields. */
export function readData(fields: Fields): Data {
  const own = Object.entries(fields).filter(([key]) => isOwnKey(key));
  return Object.fromEntries(own.map(([key, value]) => [formatKey(key), readValue(value)]));
}

/** Keeps the order of the body's keys. */
export function readBody({ data }: TraceEvent): Data {
  const entries = Object.entries(getFields(data)).map(([key, value]) => {
    return [key[0] === '$' && ESCAPED_FIELDS.includes(key.slice(1)) ? key.slice(1) : key, value];
  });
  return readData(Object.fromEntries(entries));
}

export function isPlainObject(value: unknown): value is Data {
  return Object.prototype.toString.call(value) === '[object Object]';
}

function readValue(value: Json): unknown {
  if (typeof value !== 'object' || value === null) return value;
  if (!isObject(value)) return value.map(readValue);
  const { [SET]: members, [MAP]: entries, [ITEMS]: items, [LITERAL]: literal } = value;
  if (Array.isArray(members)) return new Set(members.map(readValue));
  if (Array.isArray(entries))
    return new Map(entries.map(([key, one]) => [readValue(key), readValue(one)]));
  if (Array.isArray(items)) return items.map(readValue);
  return typeof literal === 'string' ? readLiteral(literal) : readData(value);
}

function readLiteral(text: string): bigint | number | undefined {
  if (['undefined', 'empty', 'function'].includes(text)) return undefined;
  return text.endsWith('n') ? BigInt(text.slice(0, -1)) : Number(text);
}
