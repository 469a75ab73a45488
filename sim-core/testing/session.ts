/**
 * Event builders for sessions: client calls, and the versions that stores write and read for them.
 * "A#1" is a request of A.
 */
import type { Json } from '../base/json.ts';
import { getClient, event, type EventBuilder } from './event-builder.ts';

export function begins(request: string, name = 'call'): EventBuilder {
  const data = { process: 0, key: '', args: {} };
  return event('begin', { node: getClient(request), type: name, request, data });
}

export function ends(request: string, why: 'ok' | 'fail' | 'info' = 'ok'): EventBuilder {
  const data = why === 'ok' ? { value: null } : { error: why };
  return event('end', { node: getClient(request), request, why, data });
}

/** The store writes a version of a key, such as "car 3". */
export function storeWrites(request: string, what: string): EventBuilder {
  return storeFact('committed', request, { store: 'store', ...parseVersion(what), value: 'x' });
}

/** The store reads a version of a key, such as "car 3". */
export function storeReads(request: string, what: string): EventBuilder {
  return storeFact('read', request, { ...parseVersion(what) });
}

/** A complete call that writes these versions in order. */
export function writes(request: string, ...what: readonly string[]): EventBuilder[] {
  return [begins(request, 'put'), ...what.map((one) => storeWrites(request, one)), ends(request)];
}

/** A complete call that reads these versions. */
export function reads(request: string, ...what: readonly string[]): EventBuilder[] {
  return [begins(request, 'get'), ...what.map((one) => storeReads(request, one)), ends(request)];
}

export function crash(node: string): EventBuilder {
  return event('crash', { node });
}

function storeFact(
  type: string,
  request: string,
  data: { readonly [field: string]: Json },
): EventBuilder {
  return event('fact', { node: 'store', type, request, data });
}

function parseVersion(what: string): { readonly key: string; readonly version: number } {
  const [key = '', version] = what.split(' ');
  return { key, version: Number(version) };
}
