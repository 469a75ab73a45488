/**
 * Alternative spellings in a recording, converted before validation: null for an absent field, a
 * number as text, and an integer where a name is expected. Values such as `data` stay unchanged.
 */
import { getOwn, coerceInteger, isObject, type Fields } from '../../../base/text/fields.ts';
import type { Json } from '../../../base/json.ts';
import type { EventKind } from '../../../trace/event.ts';
import { normalizeFault } from './faults.ts';
import type { Kind } from './kinds.ts';
import { EVENTS, FACTS, HEADER, PART_STATE, type Shape } from './shapes.ts';

/** Returns the value itself if it needs no change, or is not an object. */
export function normalize({ fields: kinds }: Pick<Shape, 'fields'>, value: Json): Json {
  if (!isObject(value)) return value;
  let normal: Record<string, Json> | null = null;
  for (const field in value) {
    const written = value[field] ?? null;
    const kind = getOwn(kinds, field);
    if (kind ? kind.is(written) : written !== null) continue;
    normal ??= { ...value };
    if (written === null) delete normal[field];
    else normal[field] = kind?.alternative?.read(written) ?? written;
  }
  return normal ?? value;
}

export function normalizeHeader(head: Json): Json {
  return isObject(head) && head['version'] !== undefined
    ? normalize(HEADER, { ...head, version: coerceInteger(head['version']) })
    : head;
}

export function normalizeEvents(events: readonly Json[]): readonly Json[] {
  const isPadded = events.some(hasNullPadding);
  return events.map((event) => {
    const shape = findShape(event);
    if (!shape || !isObject(event)) return event;
    // `normalize` returns an object for an object.
    return normalizeNested(normalize(shape, isPadded ? omitNulls(event) : event) as Fields);
  });
}

function findShape(event: Json): Shape | undefined {
  return isObject(event) ? EVENTS.get(event['kind'] as EventKind) : undefined;
}

/**
 * True if the event has null in a field where null has no meaning. Such a file pads absent fields
 * with null. Null in `data`, `state` and `disk` then also means absent, although it normally clears
 * the value.
 */
function hasNullPadding(event: Json): boolean {
  const kinds = findShape(event)?.fields;
  if (!kinds || !isObject(event)) return false;
  for (const field in event) {
    if (event[field] === null && !(Object.hasOwn(kinds, field) && kinds[field]?.is(null))) {
      return true;
    }
  }
  return event['node'] === undefined && (event['state'] === null || event['disk'] === null);
}

/** Drops null fields. The `value` of a successful `end` stays, because null is a valid result. */
function omitNulls(event: Fields): Fields {
  const isPresent = ([field, value]: readonly [string, Json]): boolean =>
    value !== null || (field === 'value' && event['outcome'] === 'ok');
  return Object.fromEntries(Object.entries(event).filter(isPresent));
}

function normalizeNested(event: Fields): Fields {
  const { states, data } = event;
  const normal = isObject(data) ? normalizeData(event, data) : data;
  const withData = normal === undefined || normal === data ? event : { ...event, data: normal };
  if (!isObject(states)) return withData;
  const parts = Object.entries(states).map(([part, state]) => [part, normalize(PART_STATE, state)]);
  return { ...withData, states: Object.fromEntries(parts) as Fields };
}

function normalizeData({ kind, type }: Fields, data: Fields): Json {
  if (kind !== 'fact') return normalizeFault(kind as EventKind, data);
  const fields = FACT_FIELDS.get(String(type));
  if (!fields) return data;
  // A fact may have custom fields, which are shown unchanged.
  const customFields = Object.entries(data).filter(([field]) => !Object.hasOwn(fields, field));
  const normal = normalize({ fields }, data);
  return normal === data ? data : { ...(normal as Fields), ...Object.fromEntries(customFields) };
}

/** `FACTS` without the question marks of optional fields. */
const FACT_FIELDS: ReadonlyMap<string, Shape['fields']> = new Map(
  Object.entries(FACTS).map(([name, fields]) => {
    const kinds = Object.entries<Kind>(fields).map(([field, kind]) => [
      field.replace('?', ''),
      kind,
    ]);
    return [name, Object.fromEntries(kinds) as Shape['fields']];
  }),
);
