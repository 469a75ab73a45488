/**
 * Event builders for sessions: each client call, and the store's reads and writes for that call.
 * "A#1" is a request of A.
 */
import type { Json } from '../../base/json.ts';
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
export function storeWrites(request: string, keyVersion: string): EventBuilder {
  return storeFact('committed', request, {
    store: 'store',
    ...parseVersion(keyVersion),
    value: 'x',
  });
}

/** The store reads a version of a key, such as "car 3". */
export function storeReads(request: string, keyVersion: string): EventBuilder {
  return storeFact('read', request, { ...parseVersion(keyVersion) });
}

/** A complete call that writes these versions in order. */
export function writes(request: string, ...keyVersion: readonly string[]): EventBuilder[] {
  return [
    begins(request, 'put'),
    ...keyVersion.map((one) => storeWrites(request, one)),
    ends(request),
  ];
}

/** A complete call that reads these versions. */
export function reads(request: string, ...keyVersion: readonly string[]): EventBuilder[] {
  return [
    begins(request, 'get'),
    ...keyVersion.map((one) => storeReads(request, one)),
    ends(request),
  ];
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

function parseVersion(keyVersion: string): { readonly key: string; readonly version: number } {
  const [key = '', version] = keyVersion.split(' ');
  return { key, version: Number(version) };
}
