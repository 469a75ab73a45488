/**
 * Exact values. Packing (`data.ts`) loses the order of sets, maps and keys, the identity of
 * objects, fields that are `undefined`, a null prototype, `Object.freeze` and the sign of -0. A
 * value that has any of these gets an exact value beside the packed one, which the code then sees.
 *
 * An object is written in full wherever it occurs, so each field can be read without the others:
 *
 *     [the empty object packed, status, id, key, value, key, value, …]
 *
 * An object without a prototype begins with null. `id` is positive for an object that something
 * else refers to as well, and is otherwise 0. A primitive is itself, `{}` for `undefined`,
 * `{ negativeZero: true }`, or `{ value }` with its packed form.
 */
import type { Json } from '../../base/json.ts';

export { EXACT_FIELD } from '../../conventions/exact.ts';

/** Among a context's exact values: the objects that each waiting script may hold, by its name. */
export const HELD = '$held';

/** Among a context's exact values: the keys of `me.state`, unless they are the declared ones. */
export const KEYS = '$keys';

/**
 * Among a context's exact values: the numbers of the constants that the node had from its initial
 * state, and has changed. It has copies of them since.
 */
export const CHANGED = '$changed';

export type ExactObject = readonly [empty: Json, status: Status, id: number, ...items: Json[]];

/**
 * A number counts the constants outside the handlers from 1, and is negative for one that the node
 * has from its initial state. An ordinary object has 0.
 */
export type Status = number | 'frozen' | 'sealed' | 'closed';

export function isExactObject(exact: Json): exact is ExactObject {
  return Array.isArray(exact);
}

/** A disk has copies of constants. Its ids differ from those of an initial state. */
export function toDiskCopy(exact: Json): Json {
  return mapObjects(exact, (_, id) => [0, -Math.abs(id) || 0]);
}

/** Returns the same exact value with another status and id for each object. */
export function mapObjects(
  exact: Json,
  map: (status: Status, id: number) => [Status, number],
): Json {
  if (!isExactObject(exact)) return exact;
  const items = exact.slice(3).map((item) => mapObjects(item, map));
  return [exact[0], ...map(exact[1], exact[2]), ...items];
}
