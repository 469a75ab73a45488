/**
 * Status intervals: a process was down or paused, a thread was busy or blocked, a link was clogged,
 * or a connection was broken.
 */
import type { Trace } from './trace.ts';

export interface StatusInterval {
  readonly kind: 'down' | 'paused' | 'busy' | 'blocked' | 'clogged' | 'broken';
  /** The node's lane, or -1 for the network. */
  readonly lane: number;
  /** The part that is busy or blocked, or '' for other kinds. */
  readonly part: string;
  readonly from: number;
  /** The event that ended the interval, or -1 if it lasts to the end of the run. */
  readonly until: number;
}

type Open = { -readonly [K in keyof StatusInterval]: StatusInterval[K] };

/** Builds the intervals from a trace's events, which must be passed in order. */
export class IntervalReader {
  readonly found: Open[] = [];
  /** Open intervals, by start event. */
  private readonly open = new Map<number, Open>();

  /** @param trace a longer trace with the same start may replace it */
  constructor(public trace: Trace) {}

  see(index: number): void {
    switch (this.trace.kind(index)) {
      case 'crash':
        this.endOnNode(index, ({ kind }) => ENDED_BY_CRASH.has(kind));
        return this.begin(index, 'down');
      case 'restart':
        return this.endOnNode(index, ({ kind }) => kind === 'down');
      case 'pause':
        return this.begin(index, 'paused');
      case 'resume':
        return this.endOnNode(index, ({ kind }) => kind === 'paused');
      case 'take':
        return this.begin(index, 'busy', this.trace.event(index).part);
      case 'blocked':
        return this.begin(index, 'blocked', this.trace.event(index).part);
      case 'step':
      case 'unblocked':
        return this.end(index, this.open.get(this.trace.cause(index)));
      case 'close':
        return this.closed(index);
      case 'clog':
        return this.begin(index, 'clogged');
      case 'unclog':
        return this.unclogged(index);
      case 'linkDown':
        if (![...this.open.values()].some((one) => this.isConnection(one, index)))
          this.begin(index, 'broken');
        return;
      case 'linkUp':
        return this.endWhere(index, (one) => this.isConnection(one, index));
      default:
        return;
    }
  }

  private begin(from: number, kind: StatusInterval['kind'], part = ''): void {
    const interval = { kind, lane: this.trace.lane(from), part, from, until: -1 };
    this.found.push(interval);
    this.open.set(from, interval);
  }

  private end(until: number, interval: Open | undefined): void {
    if (!interval) return;
    interval.until = until;
    this.open.delete(interval.from);
  }

  private endWhere(until: number, isOver: (interval: StatusInterval) => boolean): void {
    for (const interval of this.open.values()) if (isOver(interval)) this.end(until, interval);
  }

  /** Ends the matching intervals on this event's node. */
  private endOnNode(until: number, isOver: (interval: StatusInterval) => boolean): void {
    const lane = this.trace.lane(until);
    this.endWhere(until, (interval) => interval.lane === lane && isOver(interval));
  }

  private closed(index: number): void {
    const { peerPart } = this.trace.event(index);
    this.endOnNode(index, ({ part }) => part === peerPart);
  }

  /** Ends the clogs of exactly these links, or all clogs if the event names no endpoint. */
  private unclogged(index: number): void {
    const { text } = this.trace.event(index);
    this.endWhere(index, ({ kind, from }) => {
      return kind === 'clogged' && (text === '{}' || this.trace.event(from).text === text);
    });
  }

  /** True if the interval is an outage of this event's connection, as seen from either end. */
  private isConnection({ kind, from }: StatusInterval, index: number): boolean {
    if (kind !== 'broken') return false;
    const lane = this.trace.lane(index);
    const peer = this.trace.peerLane(index);
    const one = this.trace.lane(from);
    const other = this.trace.peerLane(from);
    return (lane === one && peer === other) || (lane === other && peer === one);
  }
}

/** The kinds of interval that a crash ends. */
const ENDED_BY_CRASH: ReadonlySet<StatusInterval['kind']> = new Set(['paused', 'busy', 'blocked']);
