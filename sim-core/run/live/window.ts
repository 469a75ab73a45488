/**
 * Windows on a growing trace. A window is a small, complete trace of the recent past, so the cost
 * of showing a live run does not depend on its length.
 *
 * A window starts at an anchor. The anchor lists the earlier events that still matter, such as the
 * send of a held message, and the value of every state field. Each anchor is computed from the
 * window of an earlier one.
 *
 *     run      0 1 2 3 4 5 6 7 8 9          anchor at 6, which keeps 0 and 4
 *     window   0       4   6 7 8 9
 */
import { getItem, getUint } from '../../base/checked.ts';
import { bisect } from '../../base/lists.ts';
import type { Instant, Micros } from '../../base/time.ts';
import type { NarrowArray, StateTable, TraceData } from '../../trace/columns.ts';
import { readDrawing } from '../../trace/drawings.ts';
import { EVENT_KINDS, type EventKind } from '../../trace/event.ts';
import { computeSpans, type Spans } from '../../trace/spans.ts';
import { openTrace, type Trace } from '../../trace/trace.ts';
import { listHighestApplied } from './applied.ts';
import { listStandingFacts, MAX_HISTORY } from './standing.ts';

interface Excerpt {
  readonly trace: TraceData;
  /** The index in the whole trace of each event. */
  readonly indexes: Uint32Array;
}

interface Anchor {
  /** The first event of an instant. */
  readonly from: number;
  readonly kept: Uint32Array;
  /** The value of each state field that has existed, by slot. */
  readonly values: Uint32Array;
}

/** A window may start this many events earlier than requested, so that it needs no new anchor. */
const SLACK = 256;
/** A busy run's window is shorter than requested. */
const MAX_EVENTS = 4000;
/** Number of outputs (commands, results and notes), and of executions, kept for the console. */
const MAX_OUTPUTS = 60;
/** Number of commits and notifications that a window keeps for the watchers' table. */
const MAX_CHANGES = 100;
/** Number of ended watches that a window keeps for the same table. */
const MAX_ENDED = 3;

export class Windows {
  /** Sorted by `from`. */
  private readonly anchors: Anchor[] = [
    { from: 0, kept: new Uint32Array(), values: new Uint32Array() },
  ];

  /** @param isLesson true to keep the facts and calls that a lesson's state column reads */
  constructor(readonly isLesson = false) {}

  /**
   * A quiet cluster's window starts earlier, so that it has as much of the last activity.
   * @param whole the trace so far; its tables of texts and values become the window's
   */
  cut(whole: TraceData, from: Micros, until: Micros): Excerpt {
    const end = countBefore(whole, until + 1);
    const earliest = end > MAX_EVENTS ? getUint(whole.at, end - MAX_EVENTS) : 0;
    const activeAt = findLastActivity(whole, end) ?? until;
    const start = countBefore(whole, Math.max(from - (until - activeAt), earliest));
    return this.build(whole, start, until, SLACK);
  }

  /** Every window that starts at one time gives an event the same index. */
  cutExactly(whole: TraceData, from: Micros, until: Micros): Excerpt {
    return this.build(whole, countBefore(whole, from), until, 0);
  }

  private build(whole: TraceData, start: number, until: Micros, slack: number): Excerpt {
    const index = bisect(this.anchors.length, (n) => getItem(this.anchors, n).from <= start) - 1;
    let anchor = getItem(this.anchors, index);
    if (start - anchor.from > slack) {
      anchor = createAnchor(buildWindow(whole, anchor, start), start, this.isLesson);
      this.anchors.splice(index + 1, 0, anchor);
    }
    const { trace, indexes } = buildWindow(whole, anchor, countBefore(whole, until + 1));
    // The caller's time is whole.
    return { trace: { ...trace, ends: until as Instant }, indexes };
  }
}

export function countBefore({ length, at }: TraceData, time: Micros): number {
  return bisect(length, (event) => getUint(at, event) < time);
}

const ACTIVITY = new Set<EventKind | undefined>([
  ...(['start', 'send', 'deliver', 'lose', 'command', 'end', 'note'] as const),
  ...(['crash', 'restart', 'pause', 'resume', 'partition', 'heal'] as const),
]);

/** Returns null if a window could not reach back to it. */
function findLastActivity(whole: TraceData, end: number): Micros | null {
  for (let event = end - 1; event >= Math.max(0, end - MAX_EVENTS); event--)
    if (ACTIVITY.has(EVENT_KINDS[getUint(whole.kind, event)])) return getUint(whole.at, event);
  return null;
}

function buildWindow(whole: TraceData, anchor: Anchor, end: number): Excerpt {
  const { from, kept } = anchor;
  const indexes = new Uint32Array(kept.length + end - from);
  indexes.set(kept);
  for (let event = from; event < end; event++) indexes[kept.length + event - from] = event;
  const positions = new Map(Array.from(kept, (event, position) => [event, position]));
  const locate = (event: number): number =>
    event >= from ? event - from + kept.length : (positions.get(event) ?? -1);
  const select = <Column extends NarrowArray | Int32Array | Float64Array>(
    column: Column,
  ): Column => {
    // A slice has the type of its column, and kept events are earlier than `from`.
    const selected = column.slice(from - kept.length, end) as Column;
    kept.forEach((event, position) => (selected[position] = column[event] ?? 0));
    return selected;
  };
  const trace = {
    ...whole,
    length: indexes.length,
    at: select(whole.at),
    kind: select(whole.kind),
    place: select(whole.place),
    peer: select(whole.peer),
    type: select(whole.type),
    n: select(whole.n),
    cause: select(whole.cause).map(locate),
    detail: select(whole.detail),
    states: selectStates(whole.states, anchor, end),
  };
  return { trace, indexes };
}

/** The anchor's values become changes that its first event made. */
function selectStates(states: StateTable, { from, kept, values }: Anchor, end: number): StateTable {
  const findRow = (event: number) =>
    bisect(states.step.length, (row) => getUint(states.step, row) < event);
  const first = findRow(from);
  const last = findRow(end);
  const join = (before: ArrayLike<number>, column: NarrowArray): Uint32Array => {
    const joined = new Uint32Array(before.length + last - first);
    joined.set(before);
    joined.set(column.subarray(first, last), before.length);
    return joined;
  };
  const step = join(values, states.step).map((event, row) =>
    row < values.length ? 0 : event - from + kept.length,
  );
  const slots = values.map((_, slot) => slot);
  return { ...states, step, slot: join(slots, states.slot), value: join(values, states.value) };
}

/** @param window ends just before the event `from` */
function createAnchor({ trace, indexes }: Excerpt, from: number, isLesson: boolean): Anchor {
  const { slot, value } = trace.states;
  // Slots are numbered in the order of their first change, so the list has no gaps.
  const latest: number[] = [];
  slot.forEach((one, row) => (latest[one] = getUint(value, row)));
  const values = Uint32Array.from(latest);
  const open = openTrace(trace);
  const spans = computeSpans(open);
  const events = [
    ...listKeptEvents(open, spans),
    ...(isLesson ? listLessonEvents(open, spans) : []),
  ];
  const kept = Uint32Array.from(new Set(events.filter((event) => event >= 0))).sort();
  return { from, kept: kept.map((event) => getUint(indexes, event)), values };
}

/** Lists the node starts, the starts of all open spans, and the latest outputs. */
function listKeptEvents(trace: Trace, spans: Spans): number[] {
  const { messages, operations, partitions, timers, intervals } = spans;
  const starts: number[] = [];
  const outputs: number[] = [];
  const executions: number[] = [];
  for (let event = 0; event < trace.length; event++) {
    const kind = trace.kind(event);
    if (kind === 'start') starts.push(event);
    if (kind === 'command' || kind === 'end' || kind === 'note') outputs.push(event);
    if (kind === 'fact' && trace.type(event) === 'executed') executions.push(event);
  }
  const recent = outputs.slice(-MAX_OUTPUTS);
  // A duplicate in flight needs its send, and the send needs its own arrival.
  const sends = new Set(messages.filter(({ until }) => until < 0).map(({ sent }) => sent));
  return [
    ...starts,
    ...recent,
    ...executions.slice(-MAX_OUTPUTS),
    ...listWatchEvents(trace),
    ...listLeaderFacts(trace),
    ...listHighestApplied(trace).map(({ event }) => event),
    ...messages
      .filter(({ sent }) => sends.has(sent))
      .flatMap(({ from, until, delays }) => [from, until, ...delays.slice(-2)]),
    ...operations.filter(({ ended }) => ended < 0 || recent.includes(ended)).map((o) => o.begun),
    ...partitions.filter(({ healed }) => healed < 0).map(({ started }) => started),
    ...timers.filter(({ ended }) => ended < 0).map(({ set }) => set),
    ...intervals.filter(({ until }) => until < 0).map(({ from }) => from),
  ];
}

/** Lists each node's standing facts, last crash, and latest calls, drops, executions and flags. */
function listLessonEvents(trace: Trace, { operations, intervals }: Spans): number[] {
  const facts = [...trace.data.at.keys()].filter((event) => trace.kind(event) === 'fact');
  return listStandingFacts(trace).flatMap((standing, lane) => {
    const own = facts.filter((event) => trace.lane(event) === lane);
    const calls = operations.filter((call) => call.lane === lane);
    const outage = intervals.findLast((one) => one.kind === 'down' && one.lane === lane);
    return [
      standing.map(({ index }) => index),
      outage ? [outage.from, outage.until] : [],
      calls.map(({ begun, ended }) => [begun, ended]),
      own.filter((event) => trace.type(event) === 'dropped'),
      own.filter((event) => trace.type(event) === 'executed'),
      own.filter((event) => readDrawing(trace.event(event))?.shape === 'flag'),
    ].flatMap((events) => events.slice(-MAX_HISTORY).flat());
  });
}

/** Lists the open instances and their watches, the last ended watches and the latest changes. */
function listWatchEvents(trace: Trace): number[] {
  const instances = new Map<string, number[]>();
  const changes: number[] = [];
  const ended: number[][] = [];
  for (let event = 0; event < trace.length; event++) {
    const kind = trace.kind(event);
    const fact = kind === 'fact' ? trace.type(event) : '';
    if (fact === 'committed' || fact === 'observed' || fact === 'believes') changes.push(event);
    if (kind !== 'open' && kind !== 'close' && kind !== 'crash' && fact !== 'watches') continue;
    const { node, part, peerPart } = trace.event(event);
    if (kind === 'open') instances.set(`${node}/${peerPart}`, [event]);
    else if (kind === 'close') {
      const events = instances.get(`${node}/${peerPart}`) ?? [];
      if (events.length > 1) ended.push([...events, event]);
      instances.delete(`${node}/${peerPart}`);
    } else if (kind === 'fact') instances.get(`${node}/${part}`)?.push(event);
    else
      for (const name of instances.keys()) if (name.startsWith(`${node}/`)) instances.delete(name);
  }
  return [...instances.values(), ...ended.slice(-MAX_ENDED), changes.slice(-MAX_CHANGES)].flat();
}

/** Lists the `leads` fact of each node that has not resigned, stood again or crashed since. */
function listLeaderFacts(trace: Trace): number[] {
  const facts = new Map<number, number>();
  for (let event = 0; event < trace.length; event++) {
    const kind = trace.kind(event);
    const name = kind === 'fact' ? trace.type(event) : kind;
    if (name === 'leads') facts.set(trace.lane(event), event);
    if (['resigns', 'stands', 'crash'].includes(name)) facts.delete(trace.lane(event));
  }
  return [...facts.values()];
}
