/** Builders for handwritten histories in claim tests. */
import type { Json } from '../../../../sim-core/base/json.ts';
import {
  getClient,
  event,
  type EventBuilder,
} from '../../../../sim-core/testing/events/event-builder.ts';

/** Begins a call. The request id, such as "A#1", also names the client. */
export function calls(request: string, type: string, key: string, args: object = {}): EventBuilder {
  const data = { process: 0, key, args: { alias: key, ...args } };
  return event('begin', { node: getClient(request), type, request, data });
}

/** Ends a call with a value, with "!" and an error name, or with "?" for an unknown outcome. */
export function ends(request: string, result: string | null = null): EventBuilder {
  const how = { node: getClient(request), request };
  if (result === '?') return event('end', { ...how, why: 'info', data: { error: 'timeout' } });
  if (!result?.startsWith('!')) return event('end', { ...how, why: 'ok', data: { value: result } });
  const [error = '', value = null] = result.slice(1).split(' ');
  return event('end', { ...how, why: 'fail', data: { error, value } });
}

export function states(node: string, type: string, request: string, fields: object): EventBuilder {
  return event('fact', { node, type, request, data: { ...fields } as Json });
}

/** A commit on the server: "car=sedan", or "car=" for a removal. */
export function commits(request: string, entry: string, version: number): EventBuilder {
  const [key = '', value = ''] = entry.split('=');
  const fields = { store: 'server', key, version, value: value === '' ? null : value };
  return states('server', 'committed', request, fields);
}

export function reads(request: string, key: string, version: number): EventBuilder {
  return states('server', 'read', request, { key, version });
}

export function believes(node: string, about: string, value: string): EventBuilder {
  return states(node, 'believes', '', { about, value });
}

export function notices(node: string, about: string, value: string | null): EventBuilder {
  return states(node, 'noticed', '', { about, value });
}
