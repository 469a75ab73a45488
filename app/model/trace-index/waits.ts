/**
 * Inbox waits. A delivered message is queued while its thread is paused, busy or blocked. Each
 * message takes the lowest slot that is free when it arrives:
 *
 *                 ┌ third ────────┐
 *          ┌ second ───────────┐
 *       ┌ first ────────┐
 *     ──●──●──────●─────┴──────┴──┴──   the lane
 */
import { EVENT_KINDS } from '../../../sim-core/trace/event.ts';
import { parseLocation } from '../../../sim-core/trace/locations.ts';
import type { Spans, StatusInterval } from '../../../sim-core/trace/spans.ts';
import type { Trace } from '../../../sim-core/trace/trace.ts';
import { findThread } from './strands.ts';

/**
 * A message's wait, from its delivery until the thread takes it, the process crashes or the run
 * ends. Times are in microseconds.
 */
export interface Wait {
  /** Index of the delivery event. */
  readonly event: number;
  readonly from: number;
  readonly until: number;
  /** Position in the stack of queued messages, from 0, with no upper limit. */
  readonly slot: number;
}

export function findWaits(trace: Trace, { intervals }: Spans): Wait[] {
  // A recording without steps does not say when a message was taken.
  if (trace.data.annotations && !trace.data.kind.includes(EVENT_KINDS.indexOf('step'))) return [];
  const inboxes = new Inboxes(trace);
  const waits: Wait[] = [];
  const finish = (wait: OpenWait, until: number): void => {
    if (until > wait.from) waits.push({ ...wait, until });
  };
  for (let event = 0; event < trace.length; event++) {
    const kind = trace.kind(event);
    if (kind === 'deliver') inboxes.at(event).arrive(event, trace.at(event));
    else if (kind === 'take' || kind === 'step') {
      const wait = inboxes.at(event).take(trace.cause(event));
      if (wait) finish(wait, trace.at(event));
    } else if (kind === 'crash') {
      for (const wait of inboxes.empty(trace.lane(event))) finish(wait, trace.at(event));
    }
  }
  // Only a paused, busy or blocked thread still has waiting messages. Any other message that was
  // never taken was addressed to an instance that no longer exists.
  const stuck = intervals.filter(({ kind, until }) => until < 0 && BLOCKING_KINDS.has(kind));
  for (const lane of new Set(stuck.map((interval) => interval.lane))) {
    for (const wait of inboxes.empty(lane)) finish(wait, trace.ends);
  }
  return waits.sort((a, b) => a.from - b.from || a.event - b.event);
}

const BLOCKING_KINDS: ReadonlySet<StatusInterval['kind']> = new Set(['paused', 'busy', 'blocked']);

/** One inbox per thread. */
class Inboxes {
  /** Indexed by location in the trace. */
  private readonly places: readonly { readonly lane: number; readonly inbox: Inbox }[];

  constructor(private readonly trace: Trace) {
    const lanes = new Map(trace.nodes.map(({ name }, lane) => [name, lane]));
    const threads = new Map<string, Inbox>();
    this.places = trace.data.places.map((place) => {
      const { node, part } = parseLocation(place);
      const lane = lanes.get(node) ?? -1;
      const info = trace.nodes[lane];
      const thread = `${node}/${info ? findThread(info, part) : ''}`;
      const inbox = threads.get(thread) ?? new Inbox();
      threads.set(thread, inbox);
      return { lane, inbox };
    });
  }

  at(event: number): Inbox {
    return this.places[this.trace.data.place[event] ?? 0]?.inbox ?? new Inbox();
  }

  empty(lane: number): OpenWait[] {
    return this.places.flatMap((place) => (place.lane === lane ? place.inbox.empty() : []));
  }
}

type OpenWait = Omit<Wait, 'until'>;

/** The inbox of one thread. It stays small because most messages are taken immediately. */
class Inbox {
  private readonly waiting = new Map<number, OpenWait>();
  private readonly slots: boolean[] = [];

  arrive(event: number, from: number): void {
    const free = this.slots.indexOf(false);
    const slot = free < 0 ? this.slots.length : free;
    this.slots[slot] = true;
    this.waiting.set(event, { event, from, slot });
  }

  take(event: number): OpenWait | null {
    const wait = this.waiting.get(event) ?? null;
    if (wait) this.leave(wait);
    return wait;
  }

  empty(): OpenWait[] {
    const remaining = [...this.waiting.values()];
    this.waiting.clear();
    this.slots.length = 0;
    return remaining;
  }

  private leave({ event, slot }: OpenWait): void {
    this.waiting.delete(event);
    this.slots[slot] = false;
  }
}
