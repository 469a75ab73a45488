/**
 * Message paths. A path runs from the sender's lane through any delays to the receiver's lane, or
 * to the point where the message was lost. If either lane is hidden, or the message is never
 * delivered, the path is a short stub that points towards the other end.
 */
import type { MessageSpan } from '../../../../sim-core/trace/spans.ts';
import { getFigure } from '../../../model/figure/figure.ts';
import type { Drawing } from '../../plot/drawing.ts';
import { clipX, distanceTo, line, pointAtX } from '../../../model/canvas/geometry.ts';
import type { Box, Polyline, Point } from '../../../model/canvas/geometry.ts';
import { findStripBetween, getStrips, listStripsBetween } from '../../plot/partition-strips.ts';
import { getPartitionPeriods } from '../../plot/partition-periods.ts';
import { getLaneCuts } from '../../plot/lane-cuts.ts';
import { avoidStrips, nearSide } from './strip-detours.ts';
import { findEventY } from '../spans/span-rows.ts';
import { measureLane } from './lane-boxes.ts';
import type { Row } from '../../plot/row-layout.ts';
import { getContent } from '../../../../sim-core/trace/annotations.ts';
import { getLaneValues } from '../../../model/trace-index/lane-values.ts';

export interface ArrowPath {
  readonly points: Polyline;
  readonly end: 'head' | 'lost' | 'underway';
  /** The end that fades out because its node is hidden. */
  readonly fades: 'from' | 'to' | null;
  /** Points where the message was delayed. */
  readonly delays: readonly Point[];
}

/** Widths to try for a message that is lost at the moment it is sent, on the Elastic axis. */
const LOST_AT_ONCE = [24, 44, 64] as const;
/** Its cross keeps this distance from that many other arrows. */
const CROSS = { clearance: 10, neighbours: 20 } as const;

/** Returns null if the message is not visible. */
export function computeArrowPath(drawing: Drawing, message: MessageSpan): ArrowPath | null {
  return computeStub(drawing, message) ?? computeFullPath(drawing, message);
}

function computeFullPath(drawing: Drawing, message: MessageSpan): ArrowPath | null {
  const { plot } = drawing;
  const endpoints = findEndpoints(drawing, message);
  if (!endpoints) return null;
  const delays = message.delays.map((event) => findStopPoint(endpoints, event));
  const { left, right } = plot.area;
  const edge = (plot.isLive && plot.stop) || right + 30;
  const strips = listStripsBetween(drawing, endpoints.row, endpoints.peer);
  const path = avoidStrips(throughDelays(endpoints, message, delays), strips);
  const points = clipX(path, left - 30, edge);
  if (points.length < 2) return null;
  const isCut = plot.isLive && message.until >= 0 && plot.xOf(message.until) > edge + 1;
  const fate = isCut ? 'underway' : message.fate;
  return { points, end: fate === 'delivered' ? 'head' : fate, fades: null, delays };
}

/** Height of a stub, and the assumed distance to the hidden row. */
const STUB = 22;
const STUB_GAP = 80;

/**
 * Returns a stub that points towards the hidden sender or receiver. Returns null if both ends are
 * visible or both are hidden.
 */
function computeStub(
  drawing: Drawing,
  { sent, until, fate: outcome }: MessageSpan,
): ArrowPath | null {
  const { plot, traceIndex } = drawing;
  const from = plot.rowOf(sent);
  const to = plot.peerRowOf(sent);
  if (from && to) return null;
  const lane = traceIndex.trace.lane(sent);
  const peer = traceIndex.trace.peerLane(sent);
  const row = to ?? from;
  if (!row || peer < 0) return null;
  if (!from && outcome !== 'delivered') return null;
  const there = plot.xOf(from ? (until < 0 ? sent : until) : sent);
  const down = (from ? peer > lane : lane > peer) ? 1 : -1;
  const own = from ? sent : until;
  const here = { x: plot.xOf(own), y: findEdgeY(drawing, row, own, row.y + down) };
  const lean = Math.max(-2 * STUB, Math.min(2 * STUB, ((there - here.x) * STUB) / STUB_GAP));
  const strip = findAdjacentStrip(drawing, row.row, down);
  const height = Math.min(STUB, strip ? Math.abs(nearSide(strip, here.y) - here.y) : STUB);
  const beyond = { x: here.x + lean, y: here.y + down * height };
  const { left, right } = plot.area;
  if (Math.max(here.x, beyond.x) < left - 30 || Math.min(here.x, beyond.x) > right + 30)
    return null;
  if (from) {
    const points = [here, beyond];
    return { points, end: 'underway', fades: 'to', delays: [] };
  }
  const points = [beyond, here];
  return { points, end: 'head', fades: 'from', delays: [] };
}

/** Source and destination rows of a message. */
interface Endpoints {
  readonly drawing: Drawing;
  readonly row: number;
  readonly peer: number;
  readonly start: Point;
  /** The y at which the arrow meets the receiver's row. */
  readonly target: number;
}

function findEndpoints(drawing: Drawing, { sent, until }: MessageSpan): Endpoints | null {
  const { plot } = drawing;
  const from = plot.rowOf(sent);
  const to = plot.peerRowOf(sent);
  if (!from) return null;
  // A message without a receiver points down, or up from the last lane.
  const aside = from.y + (from.row + 1 < plot.rows.length ? 40 : -40);
  const start = {
    x: findStartX(drawing, sent, until),
    y: findEdgeY(drawing, from, sent, to?.y ?? aside),
  };
  const target = to ? findEdgeY(drawing, to, until < 0 ? sent : until, from.y) : aside;
  return { drawing, row: from.row, peer: to?.row ?? -1, start, target };
}

/**
 * A message from before a figure starts at the figure's edge, on its sender's lane. If it were cut
 * off there, it would seem to come from a lane that it only passes.
 */
function findStartX(drawing: Drawing, sent: number, until: number): number {
  const { plot, traceIndex, options } = drawing;
  const x = plot.xOf(sent);
  const { left } = plot.area;
  if (x >= left || until < 0 || plot.timeScale.axis !== 'story') return x;
  const figure = getFigure(traceIndex.trace);
  const isOpeningView = figure && (plot.stop !== null || plot.x(figure.window.from) >= left - 1);
  if (!isOpeningView || plot.xOf(until) <= left) return x;
  // A message from before a partition must not seem to be sent during it.
  if (getStrips(drawing).some((strip) => x < strip.left && strip.left <= left)) return x;
  // An old reply must not seem to come from a newer value.
  const isOutdated = getLaneValues(traceIndex, options).stays.some(({ lane, step, from }) => {
    return lane === traceIndex.trace.lane(sent) && step > sent && from <= plot.view.from;
  });
  return isOutdated ? x : left;
}

/** The least distance from a lane's centre to an arrow's end. It leaves room for a dot. */
const DOT_CLEARANCE = 2;

/** Returns the y at which an arrow meets a lane: the edge of the box there that faces `towards`. */
function findEdgeY(drawing: Drawing, row: Row, event: number, towards: number): number {
  const { traceIndex, plot } = drawing;
  if (getContent(traceIndex.trace.data) === 'spans')
    return findEventY(drawing, row, event, towards);
  const half = Math.max(DOT_CLEARANCE, measureLane(drawing, row, plot.xOf(event)));
  return row.y + (towards > row.y ? half : -half);
}

function throughDelays(
  endpoints: Endpoints,
  message: MessageSpan,
  delays: readonly Point[],
): Polyline {
  const { start } = endpoints;
  const before = delays.at(-1) ?? start;
  const last = findEndPoint(endpoints, message, before);
  if (delays.length === 0 && message.fate === 'delivered' && isLoop(endpoints)) {
    return loopOver(start, last);
  }
  return [start, ...delays, last];
}

function findEndPoint(
  endpoints: Endpoints,
  { fate: outcome, sent, until, due }: MessageSpan,
  before: Point,
): Point {
  const { drawing, start, target } = endpoints;
  const { plot } = drawing;
  if (due !== undefined && plot.stop !== null) {
    const x = Math.max(start.x, plot.stop);
    const y = plot.isLive ? findLiveTarget(endpoints, sent, due) : target;
    return pointAtX(line(start.x, start.y, Math.max(x, plot.x(due)), y), x) ?? start;
  }
  if (outcome === 'lost') {
    const { x, y } = findStopPoint(endpoints, until);
    // A message that is lost as it leaves would be a vertical line.
    return {
      x: x === start.x && plot.timeScale.axis === 'story' ? placeCross(endpoints, sent, y) : x,
      y,
    };
  }
  if (outcome === 'delivered') return { x: plot.xOf(until), y: target };
  // A message that is held up ends just after the place where it waits.
  if (before !== start) return { x: before.x + HELD_STUB, y: before.y };
  return findFlightEnd(endpoints, sent) ?? findStubEnd(endpoints);
}

/** A message heads for the place where it will be lost, unless the user repairs the fault. */
function findLiveTarget(endpoints: Endpoints, sent: number, due: number): number {
  const { drawing, start, target } = endpoints;
  const { trace, outages } = drawing.traceIndex;
  if (
    getPartitionPeriods(drawing.traceIndex).some(
      ({ from, until, isCut }) =>
        from <= due && due <= until && isCut(trace.lane(sent), trace.peerLane(sent)),
    )
  )
    return findStopY(endpoints, due);
  const isDown = outages.some(
    ({ kind, lane, until }) => kind === 'down' && lane === trace.peerLane(sent) && due < until,
  );
  return isDown ? justShort(drawing, start.y, target) : target;
}

/** On the line of a delivered message, the cross would seem to be that message's. */
function placeCross({ drawing, start }: Endpoints, sent: number, y: number): number {
  const { trace, messages, spans } = drawing.traceIndex;
  const at = trace.at(sent);
  const paths = messages
    .longest(
      { from: at, until: drawing.plot.at(start.x + Math.max(...LOST_AT_ONCE)) },
      CROSS.neighbours,
    )
    .map((number) => spans.messages[number]!)
    .flatMap((other) => (other.fate === 'delivered' && computeFullPath(drawing, other)) || []);
  const width = LOST_AT_ONCE.find((one) =>
    paths.every(({ points }) => distanceTo(points, { x: start.x + one, y }) > CROSS.clearance),
  );
  return start.x + (width ?? LOST_AT_ONCE[0]);
}

/** The most that a message in flight extends beyond a frame's last event, and its right margin. */
const FLIGHT = { width: 240, margin: 16 } as const;

/** In a frame that only sends messages, each goes almost to its receiver, or to a partition. */
function findFlightEnd(endpoints: Endpoints, sent: number): Point | null {
  const { drawing, row, peer, start } = endpoints;
  const { plot, traceIndex } = drawing;
  const { trace } = traceIndex;
  if (!getFigure(trace)?.frame?.inFlight.has(sent) || peer < 0 || peer === row) return null;
  const x = Math.min(plot.xOf(trace.length - 1) + FLIGHT.width, plot.area.right - FLIGHT.margin);
  const y = findStopY(endpoints, trace.ends);
  return x > start.x + UNDELIVERED.width ? { x, y } : null;
}

/** The stub of an undelivered message: its size, and its share of the gap to the next lane. */
const UNDELIVERED = { width: 30, height: 38, share: 0.5 } as const;
const HELD_STUB = 16;

/** The stubs of a broadcast fan out: a stub is steeper if its receiver is further away. */
function findStubEnd({ drawing, row, peer, start, target }: Endpoints): Point {
  const { width, height, share } = UNDELIVERED;
  const down = target > start.y ? 1 : -1;
  // A stub that reached a partition's strip would seem to be stopped by it.
  const strip = findAdjacentStrip(drawing, row, down);
  const obstacle = strip ? nearSide(strip, start.y) : drawing.plot.rows[row + down]?.y;
  const gap = Math.abs((obstacle ?? Infinity) - start.y);
  const lanes = peer < 0 ? 1 : Math.abs(peer - row);
  const rise = lanes === 0 ? LOOP_HEIGHT : Math.min(height, gap * share);
  return { x: start.x + width / Math.max(1, lanes) ** 0.8, y: start.y + down * rise };
}

/** In a run of steps, a node's message to itself is a step, and needs room for its label. */
function isLoop({ drawing, row, peer }: Endpoints): boolean {
  return row === peer && drawing.traceIndex.trace.data.isStepwise === true;
}

const LOOP_HEIGHT = 22;

function loopOver(start: Point, end: Point): Polyline {
  const inset = Math.min(8, (end.x - start.x) / 4);
  const y = start.y - LOOP_HEIGHT;
  const left = { x: start.x + inset, y };
  const right = { x: end.x - inset, y };
  return [start, left, right, end];
}

/** Returns the point of a loss or delay. */
function findStopPoint(endpoints: Endpoints, event: number): Point {
  const { traceIndex, plot } = endpoints.drawing;
  const x = Math.max(endpoints.start.x, plot.xOf(event));
  return { x, y: findStopY(endpoints, traceIndex.trace.at(event)) };
}

/** A message stops at a strip in its way, beside an isolated sender, or else near its receiver. */
function findStopY({ drawing, row, peer, start, target }: Endpoints, at: number): number {
  const strip = findStripBetween(drawing, at, row, peer);
  if (strip) return nearSide(strip, start.y);
  const { rows } = drawing.plot;
  const isSilenced = getLaneCuts(drawing).some(({ lane, isTotal, blocks, first, last }) => {
    const isOwn = lane === rows[row]?.lane && isTotal && blocks !== 'incoming';
    return isOwn && first.from <= at && at <= last.until;
  });
  const next = isSilenced && peer >= 0 && peer !== row && rows[row + Math.sign(peer - row)];
  return next ? (rows[row]!.y + next.y) / 2 : justShort(drawing, start.y, target);
}

function findAdjacentStrip(drawing: Drawing, row: number, down: number): Box | undefined {
  return listStripsBetween(drawing, row, row + down)[0];
}

/** Returns a y just short of the receiver's lane, to show that the message never arrived. */
function justShort({ plot }: Drawing, from: number, to: number): number {
  const gap = to - from;
  // The point is nearer to the receiver than to a lane that the message passes.
  const passed = plot.rows.filter(({ y }) => (y - from) * (y - to) < 0);
  const room = Math.min(Math.abs(gap), ...passed.map(({ y }) => Math.abs(y - to)));
  return to - Math.sign(gap) * Math.min(26, room * 0.3);
}
