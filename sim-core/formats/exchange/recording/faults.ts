/**
 * Validation of the fault data in a recording. The fault schema checks it, because the code that
 * draws a partition assumes valid data.
 */
import type { Json } from '../../../base/json.ts';
import { fault } from '../../../spec/fault-schema.ts';
import type { EventKind } from '../../../trace/event.ts';
import { coerceInteger, isObject, type Fields } from '../../../base/text/fields.ts';
import { FAULT_EVENTS } from '../../../trace/faults/descriptors.ts';
import { isFaultEvent } from '../../../trace/faults/event-kinds.ts';
import { integerToText } from '../event-file.ts';
import { describeWrongKind, type Problem } from './check.ts';

/** Returns an error message if the event's fault data is invalid, or null. */
export function checkFault(kind: EventKind, data: Json, node: string): Problem {
  const toFault = findConversion(kind);
  if (!toFault || (kind === 'heal' && data === null)) return null;
  if (!isObject(data)) return describeWrongKind('data', 'an object', data);
  if (data['type'] === 'drawn')
    return 'a recorded partition must name its nodes, so its type cannot be “drawn”.';
  const aliases = new Map<string, string>();
  const alias = (name: Json): Json => findAlias(name, aliases);
  const event = { data: mapNodes(data, alias), node: String(alias(node)), peer: '' };
  const result = fault.safeParse(toFault(event));
  return result.success ? null : (result.error.issues[0]?.message ?? 'the fault is invalid.');
}

/** Omits null fields, and converts quoted numbers and integer node names, in a fault's data. */
export function normalizeFault(kind: EventKind, data: Fields): Fields {
  if (!findConversion(kind)) return data;
  const present = Object.entries(data).filter(([, value]) => value !== null);
  const fields = present.map(([field, value]) => {
    return [field, NUMBER_FIELDS.has(field) ? coerceInteger(value) : value] as const;
  });
  return mapNodes(Object.fromEntries(fields), integerToText);
}

const NUMBER_FIELDS = new Set(['by', 'ppm', 'low', 'high']);
const NODE_FIELDS = new Set(['node', 'from', 'to', 'groups', 'sides', 'ring', 'core']);

function mapNodes(data: Fields, rename: (name: Json) => Json): Fields {
  const map = (value: Json): Json => (Array.isArray(value) ? value.map(map) : rename(value));
  const fields = Object.entries(data).map(([field, value]) => {
    return [field, NODE_FIELDS.has(field) ? map(value) : value] as const;
  });
  return Object.fromEntries(fields);
}

/**
 * Returns a stand-in for a node name. The fault schema also validates shareable links, so it
 * requires short names without slashes.
 */
function findAlias(name: Json, aliases: Map<string, string>): Json {
  if (typeof name !== 'string' || name === '') return name;
  if (!aliases.has(name)) aliases.set(name, `node ${aliases.size}`);
  return aliases.get(name) ?? name;
}

/** Returns the conversion to a fault, or null if this kind of event has no data to validate. */
function findConversion(kind: EventKind) {
  if (!isFaultEvent(kind)) return null;
  // A heal may name the partition that it ends.
  const { required, toFault } = FAULT_EVENTS[kind === 'heal' ? 'partition' : kind];
  return required.includes('data') ? toFault : null;
}
