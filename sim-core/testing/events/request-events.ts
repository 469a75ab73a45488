/** Event builders for messages and calls, to script a request's lifecycle in a test. */
import type { Json } from '../../base/json.ts';
import type { Fact, TraceEvent } from '../../trace/event.ts';
import { event, type EventBuilder } from './event-builder.ts';

export function begins(node: string, request: string, type = 'put', key = 'car'): EventBuilder {
  return event('begin', { node, type, request, data: { process: 0, key, args: {} } });
}

export function ends(
  node: string,
  request: string,
  why: 'ok' | 'fail' | 'info' = 'ok',
): EventBuilder {
  return event('end', {
    node,
    request,
    why,
    data: why === 'ok' ? { value: null } : { error: why },
  });
}

export function sends(node: string, peer: string, request: string): EventBuilder {
  return event('send', { node, peer, type: 'ask', request });
}

/** Delivers the message that was sent at event `sent`. */
export function delivers(sent: number, node: string, copy = 0): EventBuilder {
  return caused(event('deliver', { node, type: 'ask' }), sent, copy);
}

export function loses(sent: number, why: string, copy = 0): EventBuilder {
  return caused(event('lose', { why, type: 'ask' }), sent, copy);
}

/** Creates the first network duplicate of a message. */
export function duplicates(sent: number, from: string, to: string, request: string): EventBuilder {
  return caused(event('duplicate', { node: to, peer: from, type: 'ask', request }), sent, 1);
}

/** @param cause the event that causes the execution */
export function executes(node: string, request: string, cause = -1): EventBuilder {
  return caused(reports(node, { fact: 'executed', request }), cause);
}

export function recalls(node: string, request: string): EventBuilder {
  return reports(node, { fact: 'recalled', request });
}

export function reports(node: string, { fact, ...item }: Fact): EventBuilder {
  return event('fact', { node, type: fact, data: item as Json });
}

export function crashes(node: string): EventBuilder {
  return event('crash', { node });
}

export function caused(item: EventBuilder, cause: number, copy = 0): EventBuilder {
  return (index): TraceEvent => ({ ...item(index), cause, copy });
}
