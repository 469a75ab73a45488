/** Builders for hand-written traces, used to test claims. */
import type { Json } from '../../../base/json.ts';
import { askerOf, event, type Said } from '../../../testing/told.ts';

export function stands(node: string, term: number): Said {
  return states(node, 'stands', { term });
}

export function leads(node: string, term: number): Said {
  return states(node, 'leads', { term });
}

export function resigns(node: string, term: number): Said {
  return states(node, 'resigns', { term });
}

/** "1/2 x" is the entry x of term 2 at index 1. Without a command it is a no-op. */
export function appends(node: string, entry: string): Said {
  return states(node, 'appended', entryOf(entry));
}

export function applies(node: string, entry: string): Said {
  return states(node, 'applied', entryOf(entry));
}

export function truncates(node: string, index: number): Said {
  return states(node, 'truncated', { index });
}

/** "1/2" is a snapshot that covers everything up to the entry of term 2 at index 1. */
export function installs(node: string, place: string): Said {
  const [index, term] = place.split('/').map(Number);
  return states(node, 'installed', { index: index ?? 0, term: term ?? 0 });
}

/** Reports the state after the entry at this index. */
export function becomes(node: string, index: number, state: Json): Said {
  return states(node, 'became', { index, state });
}

export function executes(node: string, request: string): Said {
  return states(node, 'executed', { request });
}

export function notices(node: string, about: string): Said {
  return states(node, 'noticed', { about, value: null });
}

export function crashes(node: string): Said {
  return event('crash', { node });
}

export function wallRises(): Said {
  return event('partition', {});
}

export function wallFalls(): Said {
  return event('heal', {});
}

/** "A#1" is the request id, which includes the client's name. */
export function calls(request: string, type: string, args: object = {}): Said {
  const data = { process: 0, key: 'state machine', args: { ...args } };
  return event('begin', { node: askerOf(request), type, request, data: data as Json });
}

/** Ends a call with a value, or with "?" if its outcome is unknown. */
export function ends(request: string, value: Json = null): Said {
  const how = { node: askerOf(request), request };
  if (value === '?') return event('end', { ...how, why: 'info', data: { error: 'timeout' } });
  return event('end', { ...how, why: 'ok', data: { value } });
}

function states(node: string, type: string, said: { readonly [field: string]: Json }): Said {
  return event('fact', { node, type, data: said });
}

function entryOf(entry: string): { readonly [field: string]: Json } {
  const [place = '', command = null] = entry.split(' ');
  const [index, term] = place.split('/').map(Number);
  return { index: index ?? 0, term: term ?? 0, command };
}
