/** Builders for hand-written traces, used to test claims. */
import type { Json } from '../../../../sim-core/base/json.ts';
import {
  getClient,
  event,
  type EventBuilder,
} from '../../../../sim-core/testing/events/event-builder.ts';

export function campaigns(node: string, term: number): EventBuilder {
  return emits(node, 'stands', { term });
}

export function leads(node: string, term: number): EventBuilder {
  return emits(node, 'leads', { term });
}

export function stepsDown(node: string, term: number): EventBuilder {
  return emits(node, 'resigns', { term });
}

/** "1/2 x" is the entry x of term 2 at index 1. Without a command it is a no-op. */
export function appends(node: string, entry: string): EventBuilder {
  return emits(node, 'appended', parseEntry(entry));
}

export function applies(node: string, entry: string): EventBuilder {
  return emits(node, 'applied', parseEntry(entry));
}

export function truncates(node: string, index: number): EventBuilder {
  return emits(node, 'truncated', { index });
}

/** "1/2" is a snapshot that covers everything up to the entry of term 2 at index 1. */
export function installs(node: string, position: string): EventBuilder {
  const [index, term] = position.split('/').map(Number);
  return emits(node, 'installed', { index: index ?? 0, term: term ?? 0 });
}

/** Reports the state after the entry at this index. */
export function becomes(node: string, index: number, state: Json): EventBuilder {
  return emits(node, 'became', { index, state });
}

export function executes(node: string, request: string): EventBuilder {
  return emits(node, 'executed', { request });
}

export function notices(node: string, about: string): EventBuilder {
  return emits(node, 'noticed', { about, value: null });
}

export function crashes(node: string): EventBuilder {
  return event('crash', { node });
}

export function partitionStarts(): EventBuilder {
  return event('partition', {});
}

export function partitionHeals(): EventBuilder {
  return event('heal', {});
}

/** "A#1" is the request id, which includes the client's name. */
export function calls(request: string, type: string, args: object = {}): EventBuilder {
  const data = { process: 0, key: 'state machine', args: { ...args } };
  return event('begin', { node: getClient(request), type, request, data: data as Json });
}

/** Ends a call with a value, or with "?" if its outcome is unknown. */
export function ends(request: string, value: Json = null): EventBuilder {
  const call = { node: getClient(request), request };
  if (value === '?') return event('end', { ...call, why: 'info', data: { error: 'timeout' } });
  return event('end', { ...call, why: 'ok', data: { value } });
}

function emits(node: string, type: string, data: { readonly [field: string]: Json }): EventBuilder {
  return event('fact', { node, type, data });
}

function parseEntry(entry: string): { readonly [field: string]: Json } {
  const [position = '', command = null] = entry.split(' ');
  const [index, term] = position.split('/').map(Number);
  return { index: index ?? 0, term: term ?? 0, command };
}
