/**
 * Values that keep changing in the run without faults, such as the time of a peer's last heartbeat.
 * A fault may stall one although its messages still arrive, and a timeout then follows. Or it may
 * take a count of missed beats out of its usual range.
 */
import { isObject } from '../../base/fields.ts';
import type { Json } from '../../base/json.ts';
import { isOwnKey, MAP } from '../../base/packed.ts';
import { viewNode } from '../../kernel/view-world.ts';
import type { World } from '../../kernel/world.ts';
import type { NodeView } from '../../trace/event.ts';

/** The state of each node. */
type Views = readonly NodeView[];

/** By field: the least and the greatest of its numbers. */
export type Ranges = ReadonlyMap<string, readonly [number, number]>;

/** A larger object or map counts as one value. */
const MAX_ENTRIES = 20;

/** Returns the fields of each node, once for each value in them that differs in all the views. */
export function listPulses(moments: readonly Views[]): string[][] {
  return (moments[0] ?? []).map((_, node) => {
    const all = moments.map((views) => listValues(views[node]));
    const paths = [...(all[0]?.keys() ?? [])].filter((path) => {
      const values = all.map((one) => one.get(path));
      return !values.includes(undefined) && new Set(values).size === moments.length;
    });
    return paths.map(getField);
  });
}

/**
 * Lists the fields in which fewer values have changed since a moment than usually do. Another node
 * of the role may take them over, as a new leader does.
 */
export function listStalled({ nodes }: World, since: Views, usual: readonly string[][]): string[] {
  const pulses = listPulses([since, nodes.map(viewNode)]);
  const count = (byNode: readonly string[][]) => {
    const running = nodes.filter((node) => node.running);
    const all = running.flatMap(({ index, parts }) =>
      (byNode[index] ?? []).map((field) => `stalled ${parts[0]?.name} ${field}`),
    );
    return Map.groupBy(all, (name) => name);
  };
  const actual = count(pulses);
  return [...count(usual)].flatMap(([name, { length }]) =>
    (actual.get(name)?.length ?? 0) < length ? name : [],
  );
}

/** Leaves out the fields that keep changing. */
export function findRanges(moments: readonly Views[], pulses: readonly string[][]): Ranges {
  const ranges = new Map<string, [number, number]>();
  const pulsing = new Set(pulses.flat());
  for (const [path, text] of moments.flat().flatMap((view) => [...listValues(view)])) {
    const [field, value] = [getField(path), Number(text)];
    if (Number.isNaN(value) || pulsing.has(field)) continue;
    const [low, high] = ranges.get(field) ?? [value, value];
    ranges.set(field, [Math.min(low, value), Math.max(high, value)]);
  }
  return ranges;
}

/** Lists the fields with a number that has changed since a moment, and is outside its range. */
export function listStraying({ nodes }: World, since: Views, ranges: Ranges): string[] {
  return nodes.flatMap((node) => {
    const before = listValues(since[node.index]);
    return [...listValues(viewNode(node))].flatMap(([path, text]) => {
      const [low, high] = ranges.get(getField(path)) ?? [-Infinity, Infinity];
      const isOutside = Number(text) < low || Number(text) > high;
      return isOutside && text !== before.get(path) ? `straying ${getField(path)}` : [];
    });
  });
}

function getField(path: string): string {
  return path.slice(0, path.indexOf('\n'));
}

/** Returns the text of each value, by a path that begins with its field. */
function listValues(view: NodeView | undefined): Map<string, string> {
  const values = new Map<string, string>();
  const add = (path: string, value: Json): void => {
    const entries = listEntries(value);
    if (entries.length === 0 || entries.length > MAX_ENTRIES)
      return void values.set(path, JSON.stringify(value));
    for (const [key, part] of entries) add(`${path} ${JSON.stringify(key)}`, part);
  };
  for (const [field, value] of Object.entries(view?.fields ?? {}))
    if (isOwnKey(field)) add(`${field}\n`, value);
  return values;
}

function listEntries(value: Json): (readonly [key: Json, part: Json])[] {
  const items = isObject(value) ? value[MAP] : undefined;
  if (Array.isArray(items)) return items.map(([key, part]) => [key, part]);
  return typeof value === 'object' && value !== null ? Object.entries(value) : [];
}
