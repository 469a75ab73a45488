/** The drawings of a run (`me.draw`), with the events of each span, cut and lie joined. */
import { readDrawing, type Drawing } from '../../../sim-core/trace/drawings.ts';
import type { MessageSpan } from '../../../sim-core/trace/spans.ts';
import type { Trace } from '../../../sim-core/trace/trace.ts';
import { indexIntervals, type Intervals } from '../axis/intervals.ts';
import { memoize } from '../../ui/page/memoize.ts';

export interface DrawnItem {
  readonly drawn: Drawing;
  /** The fact. Of a span or a cut, the first. */
  readonly event: number;
  readonly lane: number;
  /** The item's last event, such as the send of a lie. It is -1 if the item lasts to the end. */
  last: number;
  /** Of a span: its row beside the lane, from 0. */
  readonly level: number;
  /** Of a cut: its event on each lane that it crosses. */
  readonly points: Map<number, number>;
}

export interface Drawings {
  /** In the order of their first events. */
  readonly items: readonly DrawnItem[];
  readonly intervals: Intervals;
  /** For each lane with spans, the number of rows that they take. */
  readonly levels: ReadonlyMap<number, number>;
  /** The lanes with bars for served requests. */
  readonly servers: ReadonlySet<number>;
  /** True if the protocol's own code draws anything. */
  readonly isAuthored: boolean;
  /** The lies, by their send events. */
  readonly lies: ReadonlyMap<number, DrawnItem>;
}

const cache = new WeakMap<Trace, Drawings>();

export function getDrawings(trace: Trace): Drawings {
  return memoize(cache, trace, () => {
    const reader = new DrawingReader();
    const length = trace.data.types.includes('drawn') ? trace.length : 0;
    for (let event = 0; event < length; event++) reader.see(trace, event);
    const { items, levels, lies } = reader;
    const intervals = indexIntervals(
      Float64Array.from(items, ({ event }) => trace.at(event)),
      Float64Array.from(items, ({ last }) => (last < 0 ? trace.ends : trace.at(last))),
    );
    const requests = items.filter(({ drawn }) => 'isRequest' in drawn);
    const servers = new Set(requests.map(({ lane }) => lane));
    return { items, intervals, levels, lies, servers, isAuthored: requests.length < items.length };
  });
}

/**
 * Returns the direction in which a message crosses a cut, or null if it does not. The message whose
 * handler draws the cut, such as a snapshot's marker, is on the cut and does not cross it. What
 * that handler sends is after the cut.
 */
export function findCrossing(
  trace: Trace,
  { points }: DrawnItem,
  { sent, until, fate }: MessageSpan,
): 'forwards' | 'backwards' | null {
  const atSender = points.get(trace.lane(sent));
  const atReceiver = points.get(trace.peerLane(sent));
  if (atSender === undefined || atReceiver === undefined || fate === 'lost') return null;
  if (until >= 0 && trace.cause(trace.cause(atReceiver)) === until) return null;
  const step = trace.cause(atSender);
  const isSentBefore = sent < atSender && (step < 0 || trace.cause(sent) !== step);
  if (isSentBefore === (until >= 0 && until < atReceiver)) return null;
  return isSentBefore ? 'forwards' : 'backwards';
}

/** Returns the messages that the drawings highlight: the lies, and those that cross a cut. */
export function listHighlighted(trace: Trace, messages: readonly MessageSpan[]): MessageSpan[] {
  const { items, lies } = getDrawings(trace);
  const cuts = items.filter(({ drawn }) => drawn.shape === 'cut');
  return messages.filter(
    (one) => lies.has(one.sent) || cuts.some((cut) => findCrossing(trace, cut, one)),
  );
}

class DrawingReader {
  readonly items: DrawnItem[] = [];
  readonly levels = new Map<number, number>();
  readonly lies = new Map<number, DrawnItem>();
  /** For each lane, its open spans by name. */
  private readonly spans = new Map<number, Map<string, DrawnItem>>();
  /** The latest cut of each name. */
  private readonly cuts = new Map<string, DrawnItem>();
  /** For each lane, the lie that awaits its send. */
  private readonly untold = new Map<number, DrawnItem>();

  see(trace: Trace, event: number): void {
    const kind = trace.kind(event);
    const lane = trace.lane(event);
    const lie = this.untold.get(lane);
    if (kind === 'send' && lie) this.lies.set((lie.last = event), lie);
    if (kind === 'send' || kind === 'crash') this.untold.delete(lane);
    if (kind === 'crash') {
      for (const span of this.spans.get(lane)?.values() ?? []) span.last = event;
      this.spans.delete(lane);
    }
    const drawn = kind === 'fact' && lane >= 0 ? readDrawing(trace.event(event)) : null;
    if (drawn) this.add({ drawn, event, lane, last: event, level: 0, points: new Map() });
  }

  private add(item: DrawnItem): void {
    const { drawn, event, lane } = item;
    const open = this.spans.get(lane) ?? new Map<string, DrawnItem>();
    this.spans.set(lane, open);
    if (drawn.shape === 'span end') {
      const span = open.get(drawn.name);
      if (span) span.last = event;
      open.delete(drawn.name);
    } else if (drawn.shape === 'span start') {
      if (open.has(drawn.name)) return;
      const taken = new Set([...open.values()].map(({ level }) => level));
      let level = 0;
      while (taken.has(level)) level++;
      const span = { ...item, last: -1, level };
      this.levels.set(lane, Math.max(level + 1, this.levels.get(lane) ?? 0));
      open.set(drawn.name, span);
      this.items.push(span);
    } else if (drawn.shape === 'cut') {
      // A node that draws a name again starts another cut.
      const latest = this.cuts.get(drawn.name);
      const cut = latest && !latest.points.has(lane) ? latest : item;
      cut.points.set(lane, (cut.last = event));
      this.cuts.set(drawn.name, cut);
      if (cut === item) this.items.push(cut);
    } else if (drawn.shape !== 'vertex' && drawn.shape !== 'edge') {
      if (drawn.shape === 'lie') this.untold.set(lane, item);
      if (drawn.shape === 'traitor') item.last = -1;
      this.items.push(item);
    }
  }
}
