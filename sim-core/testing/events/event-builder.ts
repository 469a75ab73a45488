/** Event builders for testing claims. A test sets only the fields that it needs. */
import { canonical } from '../../base/json.ts';
import { at } from '../../base/time.ts';
import type { Claim, Judgement } from '../../checkers/claims/claim.ts';
import type { Measure } from '../../checkers/claims/measure.ts';
import type { EventKind, TraceEvent } from '../../kernel/events/event.ts';

/** Builds an event from its index. */
export type EventBuilder = (index: number) => TraceEvent;

/** Omitted fields are empty, and the event's time equals its index. */
export function event(kind: EventKind, fields: Partial<TraceEvent>): EventBuilder {
  const data = fields.data ?? null;
  const defaults = { node: '', part: '', peer: '', peerPart: '', type: '', request: '', why: '' };
  return (index) => ({
    ...defaults,
    ...fields,
    index,
    at: at(index),
    kind,
    cause: -1,
    n: 0,
    copy: 0,
    data,
    text: canonical(data),
  });
}

/** Returns the client of a request: A for "A#1". */
export function getClient(request: string): string {
  return request.split('#')[0] ?? '';
}

/** Returns the claim's judgement of these events. */
export function judgeEvents(
  claim: Claim,
  builders: readonly EventBuilder[],
  cut = false,
): Judgement {
  const monitor = claim.monitor();
  const open = new Map<string, number>();
  const counts = new Map<string, number>();
  builders.forEach((build, index) => {
    const traceEvent = build(index);
    const { node, kind } = traceEvent;
    if (kind === 'begin') {
      counts.set(node, (counts.get(node) ?? -1) + 1);
      open.set(traceEvent.request, counts.get(node) ?? 0);
    }
    monitor.see({ ...traceEvent, n: open.get(traceEvent.request) ?? 0 });
  });
  return monitor.verdict({ events: builders.length, cut });
}

/** Returns the measure's number for a run that comes to rest after these events, or null. */
export function measureEvents(measure: Measure, builders: readonly EventBuilder[]): number | null {
  const gauge = measure.gauge();
  const events = builders.map((build, index) => build(index));
  for (const one of events) gauge.see(one);
  const value = gauge.value({ at: events.at(-1)?.at ?? 0, isAtRest: true });
  return typeof value === 'number' ? value : null;
}
