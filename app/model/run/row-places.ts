/**
 * The heights of the live screen's rows and partitions. The cluster, the timeline and the
 * state all read them here, so that a partition is one straight line through the three.
 */
import { cross, pairs, sum } from 'd3-array';
import type { Moment } from '../../../sim-core/trace/moment.ts';
import { openTrace, type Trace } from '../../../sim-core/trace/trace.ts';
import { memoize } from '../../ui/page/memoize.ts';
import { getWindow, type RunWindow } from '../axis/window.ts';
import type { OpenRecording } from './open-run.ts';
import { isCut, listSides, type Sides } from './sides.ts';

export interface RowPlaces {
  /** The centre of each lane's row, from the top. A spare or folded lane has none. */
  readonly rows: ReadonlyMap<number, number>;
  /** The centre of the partition below each side but the last. */
  readonly dividers: readonly number[];
}

/** Room for the panels' titles. */
const TOP = 30;
/** Room for the axis. */
const BOTTOM = 30;
/** Each side gets this many rows more, so that a single node has room in the cluster. */
const SIDE_MARGIN = 0.45;

/** Places the rows of a live run's present in a cell of this height. */
export function placeLiveRows(run: OpenRecording, height: number): RowPlaces {
  return placeRows(listLiveRows(run), height);
}

/** The state column has a strip only where the timeline has one, so no client may pass it. */
export function placeStateRows(run: OpenRecording, height: number): RowPlaces {
  const { trace, momentAt } = run;
  const moment = momentAt(trace.length - 1);
  const sides = listLiveRows(run);
  const { rows, dividers } = placeRows(sides, height);
  const isWall = (_: number, index: number): boolean =>
    cross(sides.slice(0, index + 1).flat(), sides.slice(index + 1).flat()).every(
      ([a, b]) => isCut(trace, moment, a, b) && isCut(trace, moment, b, a),
    );
  return { rows, dividers: dividers.filter(isWall) };
}

const orders = new WeakMap<Trace, Sides>();

/** Returns the lanes that have a row, by side and from the top. */
export function listLiveRows(run: OpenRecording): Sides {
  return memoize(orders, run.trace, () => orderRows(run));
}

/** @param sides the lanes of each side, from the top; a connected cluster has one side */
export function placeRows(sides: Sides, height: number): RowPlaces {
  // A side between two partitions loses room to both.
  const margin = Math.min(2, sides.length - 1) * SIDE_MARGIN;
  const measure = (lanes: readonly number[]): number => Math.max(1, lanes.length) + margin;
  const pitch = (height - TOP - BOTTOM) / sum(sides, measure);
  const rows = new Map<number, number>();
  let top = TOP;
  for (const lanes of sides) {
    const room = measure(lanes) * pitch;
    for (const [index, lane] of lanes.entries())
      rows.set(lane, Math.round(top + (index + 0.5 + margin / 2) * pitch));
    top += room;
  }
  // The timeline's painter puts a partition halfway between two rows.
  const locate = (lane = -1): number => rows.get(lane) ?? height / 2;
  const dividers = pairs(sides, (above, below) => (locate(above.at(-1)) + locate(below[0])) / 2);
  return { rows, dividers };
}

/** After a heal, the rows keep their order for the episode, so that the strip stays one line. */
function orderRows({ trace, momentAt }: OpenRecording): Sides {
  const moment = momentAt(trace.length - 1);
  const past = readPast(trace);
  if (moment.partitions.length > 0 || past.healed.length === 0)
    return orderSides(trace, moment, past);
  return [orderSides(trace, { partitions: past.healed }, past).flat()];
}

/**
 * Rows follow the wiring. Clients that can call any server are outermost, away from a partition,
 * and the server that led when the partition began is next to them.
 */
function orderSides(
  trace: Trace,
  moment: Pick<Moment, 'partitions'>,
  { minor, leader, active }: Past,
): Sides {
  const { spares = [], callers = [], wiring = [], isLesson } = getWindow(trace) ?? {};
  const lanes = (
    (isLesson ? null : walkTree(wiring, callers)) ??
    trace.data.laneOrder ?? [...trace.nodes.keys()]
  ).filter((lane) => !spares.includes(lane) || active.has(lane));
  const found = listSides(trace, moment);
  const sides = found.length > 0 ? found : [lanes];
  const findSide = (lane: number): readonly number[] | undefined =>
    sides.find((side) => side.includes(lane)) ??
    sides.find((side) => side.every((other) => !isCut(trace, moment, lane, other))) ??
    sides.at(-1);
  return sides.map((side, index) => {
    const all = lanes.filter((lane) => findSide(lane) === side);
    const major = all.filter((lane) => !minor.includes(lane));
    // A node that is cut off matters.
    const own = all.filter((lane) => {
      const isApart = index > 0 || all.some((other) => isCut(trace, moment, lane, other));
      return major.length === 0 || major.includes(lane) || isApart;
    });
    if (!isLesson && wiring.length > 0 && lanes.length - callers.length > 1) return own;
    const clients = own.filter((lane) => callers.includes(lane));
    const servers = own.filter((lane) => !callers.includes(lane));
    const called = servers.filter(
      (lane) => lane === leader && sides.length > 1 && clients.length > 0,
    );
    const others = servers.filter((lane) => !called.includes(lane));
    if (index > 0) return [...others, ...called, ...clients];
    const above = sides.length > 1 && servers.length > 1 ? Infinity : Math.ceil(clients.length / 2);
    const around = [...clients.slice(0, above), ...called, ...others, ...clients.slice(above)];
    if (!isLesson || sides.length > 1) return around;
    // Two callers on one side would send their arrows through each other's rows.
    return measureWires(around, wiring) <= measureWires(own, wiring) ? around : own;
  });
}

function measureWires(order: readonly number[], wiring: RunWindow['wiring']): number {
  return sum(wiring, ([a = -1, b = -1]) => Math.abs(order.indexOf(a) - order.indexOf(b)));
}

/**
 * Orders a tree of servers along the path between its two clients. A branch lies beside its node,
 * towards the middle. Returns null for any other wiring.
 */
function walkTree(wiring: RunWindow['wiring'], callers: readonly number[]): number[] | null {
  const lanes = [...new Set(wiring.flat())];
  const [first, last, third] = lanes.filter((lane) => callers.includes(lane));
  const isTree = wiring.length === lanes.length - 1;
  if (!isTree || first === undefined || last === undefined || third !== undefined) return null;
  const walk = (lane: number, passed: readonly number[]): number[] => {
    const next = wiring
      .filter((pair) => pair.includes(lane))
      .flat()
      .filter((one) => one !== lane && !passed.includes(one));
    const branches = next.map((one) => walk(one, [...passed, lane]));
    const onward = branches.find((branch) => branch.includes(last)) ?? [];
    const aside = branches.filter((branch) => branch !== onward).flat();
    // A parent is declared before its children, and lies on the other side of its child.
    const children = branches.filter((branch) => branch !== onward && Math.min(...branch) > lane);
    const above = onward.length === 1 ? children.flat() : [];
    return [...above, lane, ...aside.filter((one) => !above.includes(one)), ...onward];
  };
  return walk(first, []);
}

/** What the episode's events mean for the rows. */
interface Past {
  /** The lanes that the system folds, unless they fail or lead. */
  readonly minor: readonly number[];
  /** The lanes that took part. A removed member keeps its row until the next episode. */
  readonly active: ReadonlySet<number>;
  /** The lane that led when the latest partition began, or -1. */
  readonly leader: number;
  /** The partitions that the episode's last heal ended. */
  readonly healed: Moment['partitions'];
}

/** A run's latest result. Heartbeats do not change it. */
const pasts = new WeakMap<Trace['nodes'], Past & { readonly key: string }>();

function readPast(present: Trace): Past {
  const window = getWindow(present);
  if (!window) return { minor: [], active: new Set(), leader: -1, healed: [] };
  const { episode } = window.view;
  const key = [
    episode.starts,
    episode.from,
    episode.changedAt,
    episode.actions.length,
    window.spares,
  ].join();
  const known = pasts.get(present.nodes);
  if (known?.key === key) return known;
  const { nodes, values, texts, details } = present.data;
  const trace = openTrace({ ...episode.trace, nodes, values, texts, details });
  const { partitions } = window.episodeSpans.read(trace);
  const ended = partitions.filter(({ healed }) => healed >= 0);
  const healedAt = Math.max(episode.from, ...ended.map(({ healed }) => trace.at(healed)));
  const past = {
    key,
    minor: listMinorLanes(trace, window.folds?.nodes ?? []),
    active: findActiveLanes(trace, episode.from),
    leader: findLeaderBefore(trace, partitions.at(-1)?.started ?? 0),
    healed: ended.filter(({ healed }) => trace.at(healed) === healedAt),
  };
  pasts.set(present.nodes, past);
  return past;
}

/** Returns the lanes that have failed or recorded a fact since a time, after their start. */
function findActiveLanes(trace: Trace, from: number): Set<number> {
  const lanes = new Set<number>();
  for (let event = trace.length - 1; event >= 0 && trace.at(event) >= from; event--)
    if (['fact', 'crash', 'pause'].includes(trace.kind(event)) && trace.at(event) > 0)
      lanes.add(trace.lane(event));
  return lanes;
}

function findLeaderBefore(trace: Trace, end: number): number {
  for (let event = end - 1; event >= 0; event--)
    if (trace.kind(event) === 'fact' && trace.type(event) === 'leads') return trace.lane(event);
  return -1;
}

function listMinorLanes(trace: Trace, names: readonly string[]): number[] {
  const lanes = new Set(names.map((one) => trace.nodes.findIndex(({ name }) => name === one)));
  for (let event = 0; event < trace.length && lanes.size > 0; event++) {
    const kind = trace.kind(event);
    const isEdit = (kind === 'lose' || kind === 'delay') && trace.why(event) === 'you';
    if (isEdit) lanes.delete(trace.peerLane(event));
    if (isEdit || kind === 'crash' || kind === 'pause' || trace.type(event) === 'leads')
      lanes.delete(trace.lane(event));
  }
  return [...lanes];
}
