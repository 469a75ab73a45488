/**
 * The positions of a diagram's events, and its lines. Each event is as far left as its causes and
 * its neighbour's tag allow, and then moves right until no arrow passes through an event.
 */
import { getItem } from '../../../../../sim-core/base/checked.ts';
import { getCrossingId, sweepColumns } from '../../../../../sim-core/sketches/diagram/columns.ts';
import type { Spacing, Stop } from '../../../../../sim-core/sketches/diagram/columns.ts';
import { line, type Point } from '../../../../model/canvas/geometry.ts';
import { textWidth } from '../../../../model/canvas/label-placer.ts';
import { NAME_SIZE } from '../scene/scene.ts';
import { createLine, findPassage, type Line } from './lines.ts';
import { CUT_END, getInnerSide, type Metrics } from './metrics.ts';
import { routeArrow, routeCut } from './paths.ts';

export interface Tuning {
  /** For some stops, the least x. */
  readonly floors: ReadonlyMap<number, number>;
  /** From 0, the tightest, to 1, which leaves so much room that a line seldom meets a tag. */
  readonly room: number;
}

export interface Skeleton {
  /** By the id of a stop. */
  readonly xs: readonly number[];
  readonly lines: readonly Line[];
}

export function sweep(metrics: Metrics, tuning: Tuning): Skeleton {
  const spacing = new Sweep(metrics, tuning);
  return { xs: sweepColumns(metrics.lanes, spacing), lines: spacing.lines };
}

/** Least distances along a lane. They differ from a flight, so that an x is no Lamport time. */
const STEPS = { first: 18, stagger: 7, events: 50, tags: 12, crossing: 20, roomy: 36 } as const;
const FLIGHT = { least: 28, perLane: 9, arch: 56 } as const;
/** The least distance from an arrow to the centre of a dot that it passes. */
const DOT_CLEARANCE = 14;
/** A line bends if its width is more than this many times its height. */
const MAX_SLANT = { message: 3, cut: 1.4, roomy: 1.3 } as const;
const SHIFT = 6;
const ARCH = { width: 90, height: 30 } as const;
const STUB = { width: 34, height: 40, spread: 30, most: 4 } as const;

export function measureFlight(lanes: number): number {
  return lanes === 0 ? FLIGHT.arch : FLIGHT.least + FLIGHT.perLane * lanes;
}

export function measureStep(
  metrics: Metrics,
  { room }: Tuning,
  previous: Stop | undefined,
  stop: Stop,
): number {
  return Math.ceil(measureTightStep(metrics, previous, stop) + (previous ? room * STEPS.roomy : 0));
}

function measureTightStep(metrics: Metrics, previous: Stop | undefined, stop: Stop): number {
  const half = measureWidth(metrics, stop) / 2;
  if (!previous) return Math.max(STEPS.first, half + 4) + STEPS.stagger * (stop.process % 3);
  const apart = measureWidth(metrics, previous) / 2 + half + STEPS.tags;
  if (previous.cut === null && stop.cut === null) return Math.max(STEPS.events, apart);
  if (previous.cut !== null && stop.cut !== null) return Math.max(STEPS.crossing, apart);
  const tag = measureWidth(metrics, stop.cut === null ? stop : previous);
  return Math.max(STEPS.crossing, tag / 2 + 6);
}

/** Returns the width of an event's tag, or of the name above a cut. */
function measureWidth({ tags, diagram }: Metrics, { id, process, cut }: Stop): number {
  if (cut === null) return getItem(tags, id).width;
  return process > 0 ? 0 : textWidth(getItem(diagram.cuts, cut).name || 'cut', 'value', NAME_SIZE);
}

/** A dot, or the point at which an arrow passes a lane. */
interface Spot {
  readonly x: number;
  /** The room that it needs on each side. */
  readonly reach: number;
}

class Sweep implements Spacing {
  readonly lines: Line[] = [];
  readonly measureFlight = measureFlight;
  /** By process. */
  private readonly dots: Spot[][];
  private readonly passages: Spot[][];
  /** For the y of each track, the x up to which a line uses it. */
  private readonly tracks = new Map<number, number>();

  constructor(
    private readonly metrics: Metrics,
    private readonly tuning: Tuning,
  ) {
    this.dots = metrics.ys.map(() => []);
    this.passages = metrics.ys.map(() => []);
  }

  measureStep(previous: Stop | undefined, stop: Stop): number {
    return measureStep(this.metrics, this.tuning, previous, stop);
  }

  /** The loop ends, because a bent arrow passes the other lanes near its head. */
  place(stop: Stop, earliest: number, xs: ReadonlyMap<number, number>): number {
    const { ys, tags, arrows } = this.metrics;
    const { id, process, cut } = stop;
    const y = getItem(ys, process);
    const start = Math.max(earliest, this.tuning.floors.get(id) ?? 0);
    if (cut !== null) {
      this.addCrossing(stop, cut, { x: start, y }, xs);
      return start;
    }
    const reach = (this.tuning.room * getItem(tags, id).width) / 2;
    for (let x = start; ; x += SHIFT + Math.floor((x - start) / 8)) {
      if (!isClear({ x, reach }, getItem(this.passages, process))) continue;
      const lines = getItem(arrows, id).map((index) => this.routeMessage(index, { x, y }, xs));
      const passages = lines.flatMap((one) => this.listPassages(one));
      if (!passages.every((one) => isClear(one, getItem(this.dots, one.process)))) continue;
      getItem(this.dots, process).push({ x, reach });
      for (const passage of passages) getItem(this.passages, passage.process).push(passage);
      for (const one of lines) this.add(one);
      return x;
    }
  }

  private listPassages(arrow: Line): (Spot & { readonly process: number })[] {
    const { top, bottom } = arrow.bounds;
    return this.metrics.ys.flatMap((y, process) => {
      if (y <= top || y >= bottom) return [];
      const { x, slant } = findPassage(arrow, y);
      const throughBand = this.tuning.room * (this.metrics.band * slant + SHIFT);
      const reach = Math.max(throughBand, DOT_CLEARANCE * Math.sqrt(1 + slant ** 2));
      return { x, process, reach };
    });
  }

  /** Joins a crossing to its placed neighbours, and ends the cut beyond an outer lane. */
  private addCrossing(stop: Stop, cut: number, at: Point, xs: ReadonlyMap<number, number>): void {
    const { diagram, ys, cutTop } = this.metrics;
    for (const process of [stop.process - 1, stop.process + 1]) {
      const y = ys[process];
      if (y === undefined) {
        const [top, bottom] = process < 0 ? [cutTop, at.y] : [at.y, at.y + CUT_END];
        this.add(createLine('cut', cut, [stop.id], line(at.x, top, at.x, bottom)));
        continue;
      }
      const other = getCrossingId(diagram, cut, process);
      const x = xs.get(other);
      if (x === undefined) continue;
      const [upper, lower] = y < at.y ? [{ x, y }, at] : [at, { x, y }];
      const path = routeCut(upper, lower, this.findTrack(upper, lower, MAX_SLANT.cut, 0));
      this.add(createLine('cut', cut, [other, stop.id], path));
    }
  }

  private routeMessage(index: number, at: Point, xs: ReadonlyMap<number, number>): Line {
    const { diagram, arrows, ys, gap } = this.metrics;
    const { send, receive } = getItem(diagram.messages, index);
    const { process } = getItem(diagram.events, send);
    const twin = getItem(arrows, receive ?? send).filter((other) => {
      return other < index && getItem(diagram.messages, other).send === send;
    }).length;
    const side = getInnerSide(this.metrics, process);
    if (receive === null) {
      const x = at.x + STUB.width + (twin % STUB.most) * STUB.spread;
      return createLine('message', index, [send], line(at.x, at.y, x, at.y + side * STUB.height));
    }
    const from = { x: xs.get(send)!, y: getItem(ys, process) };
    const isShortArch = from.y === at.y && at.x - from.x < ARCH.width && twin === 0;
    const track = isShortArch
      ? at.y + side * ARCH.height
      : from.y === at.y
        ? this.chooseTrack(from.x, at.y + (side * gap) / 2, twin)
        : this.findTrack(from, at, MAX_SLANT.message, twin);
    return createLine('message', index, [send, receive], routeArrow(from, at, track, twin));
  }

  /** Returns null if the line is steep enough to be straight. */
  private findTrack(from: Point, to: Point, maxSlant: number, twin: number): number | null {
    const slant = Math.abs((to.x - from.x) / (to.y - from.y));
    if (slant <= maxSlant + this.tuning.room * (MAX_SLANT.roomy - maxSlant)) return null;
    const middle = from.y + (Math.sign(to.y - from.y) * this.metrics.gap) / 2;
    return this.chooseTrack(Math.min(from.x, to.x), middle, twin);
  }

  /** Prefers a free track, and else the one that is free soonest. */
  private chooseTrack(left: number, middle: number, twin: number): number {
    const measureUse = (y: number): number => Math.max(left, this.tracks.get(y) ?? 0);
    const ys = this.metrics.tracks.map((offset) => middle + offset);
    return getItem(
      ys.sort((a, b) => measureUse(a) - measureUse(b)),
      twin % ys.length,
    );
  }

  private add(added: Line): void {
    this.lines.push(added);
    const { path, bounds } = added;
    // The middle segment of a bent line is on its track.
    const a = path[path.length / 2 - 1];
    const b = path[path.length / 2];
    if (a && b && Math.abs(a.y - b.y) < Math.abs(a.x - b.x) / 4)
      this.tracks.set(Math.round((a.y + b.y) / 2), bounds.right);
  }
}

function isClear(spot: Spot, others: readonly Spot[]): boolean {
  return others.every(({ x, reach }) => Math.abs(x - spot.x) >= reach + spot.reach);
}
