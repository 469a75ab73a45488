/**
 * Standing facts: those that no later event has replaced or ended, such as the acquisition of a
 * lock that is still held. A lesson's windows keep them, and its state column reads them.
 */
import { getFields } from '../../base/text/fields.ts';
import type { TraceEvent } from '../../trace/event.ts';
import type { Trace } from '../../trace/trace.ts';

/** A lesson's window keeps this many calls, drops, executions and flags of each node. */
export const MAX_HISTORY = 100;

const TYPES = /^(?:committed|believes|wants|holds|releases|awaits|resumes|drawn)$/;

/** Returns each lane's standing facts. A crash ends all facts of its node. */
export function listStandingFacts(trace: Trace): TraceEvent[][] {
  const lanes = trace.nodes.map(() => new Map<string, TraceEvent>());
  for (let event = 0; event < trace.length; event++) {
    const kind = trace.kind(event);
    const facts = lanes[trace.lane(event)];
    if (kind === 'crash') facts?.clear();
    if (facts && kind === 'fact' && TYPES.test(trace.type(event))) apply(facts, trace.event(event));
  }
  return lanes.map((facts) => [...facts.values()].sort((a, b) => a.index - b.index));
}

function apply(facts: Map<string, TraceEvent>, event: TraceEvent): void {
  const { type, data } = event;
  const { by, resource, request, key, about, shape, name, again, mode } = getFields(data);
  const toKey = (kind: string): string => [kind, by, resource, request, key, about, name].join();
  if (type === 'resumes') facts.delete(toKey('awaits'));
  else if (shape === 'span end') facts.delete(toKey('span start'));
  else if (type === 'releases') {
    // A party that upgrades a lock may give up either the request or the lock.
    const held = getFields(facts.get(toKey('holds'))?.data ?? null);
    const withdraws = facts.has(toKey('wants')) && (again || held['mode'] !== mode);
    facts.delete(toKey(withdraws ? 'wants' : 'holds'));
  } else {
    if (type === 'holds') facts.delete(toKey('wants'));
    facts.set(toKey(String(shape ?? type)), event);
  }
}
