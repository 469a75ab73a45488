/** Event builders for testing claims. A test sets only the fields that it needs. */
import { canonical } from '../base/json.ts';
import { at } from '../base/time.ts';
import type { Claim, Judgement } from '../checkers/claim.ts';
import type { Measure } from '../checkers/measure.ts';
import type { EventKind, TraceEvent } from '../kernel/event.ts';

/** Builds an event from its index. */
export type Said = (index: number) => TraceEvent;

/** Omitted fields are empty, and the event's time equals its index. */
export function event(kind: EventKind, fields: Partial<TraceEvent>): Said {
  const data = fields.data ?? null;
  const nowhere = { node: '', part: '', peer: '', peerPart: '', type: '', request: '', why: '' };
  return (index) => ({
    ...nowhere,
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
export function askerOf(request: string): string {
  return request.split('#')[0] ?? '';
}

/** Returns the claim's judgement of these events. */
export function judged(claim: Claim, told: readonly Said[], cut = false): Judgement {
  const monitor = claim.monitor();
  const open = new Map<string, number>();
  const counts = new Map<string, number>();
  told.forEach((said, index) => {
    const made = said(index);
    const { node, kind } = made;
    if (kind === 'begin') {
      counts.set(node, (counts.get(node) ?? -1) + 1);
      open.set(made.request, counts.get(node) ?? 0);
    }
    monitor.see({ ...made, n: open.get(made.request) ?? 0 });
  });
  return monitor.verdict({ events: told.length, cut });
}

/** Returns the measure's value for these events. */
export function measured(measure: Measure, told: readonly Said[]): number | null {
  const gauge = measure.gauge();
  told.forEach((said, index) => gauge.see(said(index)));
  return gauge.value();
}
