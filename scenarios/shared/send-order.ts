/** The order of a client's requests. No rule may depend on the order of an object's keys. */
import { compareNames } from '../../sim-core/base/names.ts';

/** Lists the entries, oldest first. Each request id is the same prefix followed by a counter. */
export function listInSendOrder<T>(requests: { readonly [id: string]: T }): [string, T][] {
  return Object.entries(requests).sort(([a], [b]) => a.length - b.length || compareNames(a, b));
}
