/** Grudges: Jepsen's description of a partition, a map from each node to those it cannot hear. */
import { isObject, type Fields } from '../../../base/text/fields.ts';
import type { Json } from '../../../base/json.ts';
import { compareNames } from '../../../base/names.ts';
import { groupBy } from '../../../checkers/linearizability/linearizability-parts.ts';
import { isList } from '../../../checkers/models/model.ts';
import { convertMap, toText } from '../edn/atoms.ts';
import { readEdnPrefix } from '../edn/read.ts';

export interface Grudge {
  readonly nodes: readonly string[];
  /** The `data` of the `partition` events that together block the same links. */
  readonly partitions: readonly Fields[];
}

const CUT_OFF = 'Cut off ';

/** Reads `[:isolated grudge]` or the older `"Cut off grudge"`. Returns null for other values. */
export function readGrudge(value: Json): Grudge | null {
  let map = isList(value) && value[0] === 'isolated' ? value[1] : null;
  if (typeof value === 'string' && value.startsWith(CUT_OFF)) {
    map = readEdnPrefix(value.slice(CUT_OFF.length))?.value;
  }
  // Some published files have square brackets in place of braces.
  if (map && isList(map)) map = convertMap(map);
  if (!map || !isObject(map)) return null;
  const unheard = new Map<string, readonly string[]>();
  for (const [node, others] of Object.entries(map)) {
    if (!isList(others)) return null;
    unheard.set(node, [...new Set(others.map(toText))].sort(compareNames));
  }
  const nodes = [...new Set([...unheard].flat(2))].sort(compareNames);
  return { nodes, partitions: toPartitions(nodes, (node) => unheard.get(node) ?? []) };
}

type ListUnheard = (node: string) => readonly string[];

function toPartitions(nodes: readonly string[], listUnheard: ListUnheard): Fields[] {
  const affected = nodes.filter((node) => listUnheard(node).length > 0);
  const groups = [...groupBy(affected, (node) => JSON.stringify(listUnheard(node))).values()];
  const affectedSet = new Set(affected);
  const isComplete = groups.every((group) => {
    const members = new Set(group);
    const unheard = listUnheard(group[0] ?? '');
    const isOutside = unheard.every((node) => affectedSet.has(node) && !members.has(node));
    return isOutside && unheard.length + group.length === affected.length;
  });
  if (isComplete && groups.length > 0) {
    const [node, another] = nodes.filter((one) => !affectedSet.has(one));
    const isBridge = node !== undefined && another === undefined && groups.length === 2;
    return [isBridge ? { type: 'bridge', node, sides: groups } : { type: 'groups', groups }];
  }
  const ring = findRing(nodes, listUnheard);
  if (ring) return [{ type: 'majorityRing', ring }];
  return groups.map((to) => ({ type: 'oneWay', from: listUnheard(to[0] ?? ''), to }));
}

/** The search for a ring takes more than linear time. */
const MAX_RING = 25;

/** Returns an order in which each node hears exactly its nearest majority, if it finds one. */
function findRing(nodes: readonly string[], listUnheard: ListUnheard): string[] | null {
  const { length } = nodes;
  if (length < 4 || length > MAX_RING) return null;
  const ring = nodes.slice(0, 1);
  while (ring.length < length) {
    // Neighbours on the ring have the most similar grudges.
    const last = listUnheard(ring.at(-1) ?? '');
    const countShared = (node: string): number =>
      last.includes(node) ? -1 : listUnheard(node).filter((one) => last.includes(one)).length;
    const rest = nodes.filter((node) => !ring.includes(node));
    ring.push(rest.reduce((best, node) => (countShared(node) > countShared(best) ? node : best)));
  }
  const reach = ((length >> 1) + 1) >> 1;
  const isFar = (a: number, b: number): boolean =>
    Math.min(Math.abs(a - b), length - Math.abs(a - b)) > reach;
  const isEqual = ring.every((node, a) =>
    ring.every((other, b) => listUnheard(node).includes(other) === isFar(a, b)),
  );
  return isEqual ? ring : null;
}
