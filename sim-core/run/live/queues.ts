/**
 * Queues: the messages that have reached a paused, busy or blocked node, and that it has not taken.
 * A window lacks most of a long queue, so the queues are counted in the whole run.
 */
import { getItem } from '../../base/checked.ts';
import { bisect } from '../../base/lists.ts';
import type { Micros } from '../../base/time.ts';
import { IntervalReader, type StatusInterval } from '../../trace/status-intervals.ts';
import type { Trace } from '../../trace/trace.ts';
import type { LiveQueue } from './view.ts';

/** A queue at the end of an instant. */
interface Sample {
  readonly at: Micros;
  readonly length: number;
  /** The greatest length since the queue was empty. */
  readonly most: number;
}

interface Inbox {
  /** The deliveries that wait. */
  readonly waiting: Set<number>;
  readonly samples: Sample[];
  holdUps: readonly StatusInterval[];
}

const HOLD_UPS: readonly StatusInterval['kind'][] = ['paused', 'busy', 'blocked'];

export class Queues {
  private readonly inboxes = new Map<number, Inbox>();
  private intervals: IntervalReader | undefined;

  /** Takes each event of the run, in order. */
  see(trace: Trace, event: number): void {
    const lane = trace.lane(event);
    const inbox = this.inboxes.get(lane) ?? { waiting: new Set(), samples: [], holdUps: [] };
    this.inboxes.set(lane, inbox);
    this.readHoldUps(trace, event, inbox);
    const { waiting, samples } = inbox;
    const kind = trace.kind(event);
    const before = waiting.size;
    if (kind === 'deliver' && inbox.holdUps.some(({ until }) => until < 0)) waiting.add(event);
    else if (kind === 'deliver' || kind === 'crash') waiting.clear();
    else if (kind === 'take' || kind === 'step') waiting.delete(trace.cause(event));
    else if (kind === 'close') {
      const { peerPart } = trace.event(event);
      for (const one of waiting) if (trace.event(one).part === peerPart) waiting.delete(one);
    }
    if (waiting.size === before) return;
    const at = trace.at(event);
    const { size: length } = waiting;
    if (samples.at(-1)?.at === at) samples.pop();
    const last = samples.at(-1) ?? { length: 0, most: 0 };
    if (length !== last.length)
      samples.push({ at, length, most: length === 0 ? 0 : Math.max(length, last.most) });
  }

  /** Lists the queues that ended between two times, and those that stand at `now`. */
  list(from: Micros, until: Micros, now: Micros): LiveQueue[] {
    return [...this.inboxes].flatMap(([lane, { samples }]) => {
      const countUpTo = (at: Micros) => bisect(samples.length, (n) => getItem(samples, n).at <= at);
      const first = countUpTo(from);
      const ended = samples.slice(first, countUpTo(until)).flatMap(({ at, length }, n) => {
        const before = samples[first + n - 1];
        if (length > 0 || !before) return [];
        return { lane, until: at, length: before.length, most: before.most };
      });
      const { length = 0, most = 0 } = samples[countUpTo(now) - 1] ?? {};
      return length > 0 ? [...ended, { lane, until: null, length, most }] : ended;
    });
  }

  private readHoldUps(trace: Trace, event: number, inbox: Inbox): void {
    const intervals = (this.intervals ??= new IntervalReader(trace));
    intervals.trace = trace;
    intervals.see(event);
    const begun = intervals.found.pop();
    if (begun && HOLD_UPS.includes(begun.kind))
      inbox.holdUps = [...inbox.holdUps.filter(({ until }) => until < 0), begun];
  }
}
