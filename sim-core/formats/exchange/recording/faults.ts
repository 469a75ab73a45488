/**
 * Validation of the fault data in a recording. The fault schema checks it, because the code that
 * draws a partition assumes valid data.
 */
import type { Json } from '../../../base/json.ts';
import { fault } from '../../../spec/fault-schema.ts';
import type { EventKind } from '../../../trace/event.ts';
import { coerceInteger, isObject, type Fields } from '../../../base/fields.ts';
import { integerToText } from '../event-file.ts';
import { describeWrongKind, type Problem } from './check.ts';

/** Returns an error message if the event's fault data is invalid, or null. */
export function checkFault(kind: EventKind, data: Json, node: string): Problem {
  const toFault = FAULTS[kind];
  if (!toFault || (kind === 'heal' && data === null)) return null;
  if (!isObject(data)) return describeWrongKind('data', 'an object', data);
  if (data['type'] === 'drawn')
    return 'a recorded partition must name its nodes, so its type cannot be “drawn”.';
  const aliases = new Map<string, string>();
  const alias = (name: Json): Json => findAlias(name, aliases);
  const result = fault.safeParse(toFault(mapNodes(data, alias), String(alias(node))));
  return result.success ? null : (result.error.issues[0]?.message ?? 'the fault is invalid.');
}

/** Omits null fields, and converts quoted numbers and integer node names, in a fault's data. */
export function normalizeFault(kind: EventKind, data: Fields): Fields {
  if (!FAULTS[kind]) return data;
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

/** Converts an event's data to a fault, by event kind. */
const FAULTS: { readonly [Kind in EventKind]?: (data: Fields, node: string) => object } = {
  partition: (partition) => ({ type: 'partition', wall: partition }),
  heal: (partition) => ({ type: 'partition', wall: partition }),
  clog: (data) => ({ ...data, type: 'clog' }),
  unclog: (data) => ({ ...data, type: 'unclog' }),
  weather: (data) => ({ ...data, type: 'weather' }),
  liveness: (data) => ({ ...data, type: 'liveness' }),
  clock: (data, node) => ({ ...data, node, type: 'by' in data ? 'clockStep' : 'clockDrift' }),
  slowSync: (range, node) => ({ type: 'slowSync', node, range }),
};
