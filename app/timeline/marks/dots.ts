/** Events on their lanes. Those that matter get a dot or a glyph, and all can be selected. */
import { memoize } from '../../ui/page/memoize.ts';
import { fillDisc, fillPath, strokePath, type Brush } from '../../model/canvas/brush.ts';
import { getEmphasis, type Drawing } from '../plot/drawing.ts';
import { boxAround, diamond, distance, type Box, type Point } from '../../model/canvas/geometry.ts';
import { paintGlyph, type DotShape } from './glyphs.ts';
import { OPACITY, type Emphasis } from '../../model/canvas/emphasis.ts';
import { before } from '../../model/axis/intervals.ts';
import { getContent } from '../../../sim-core/trace/annotations.ts';
import type { EventKind } from '../../../sim-core/trace/event.ts';
import type { Trace } from '../../../sim-core/trace/trace.ts';
import { nearest } from '../plot/nearest.ts';
import { boxPath, discPath, type LegendEntry } from '../plot/legend-entry.ts';
import type { Palette } from '../../model/canvas/palette.ts';
import type { Plot } from '../plot/plot.ts';
import type { Row } from '../plot/row-layout.ts';
import { getFocus } from '../plot/focus.ts';
import { isMessageHidden } from './placement/arrow-layout.ts';
import { findEventY } from './spans/span-rows.ts';
import { showsDetails } from './placement/lane-boxes.ts';
import { getTimeouts } from '../plot/timeouts.ts';
import { getDrawings } from '../../model/trace-index/drawings.ts';

export interface DotMark extends EventSpot {
  /** False for a routine event, which is only a target for the pointer. */
  readonly isDrawn: boolean;
}

interface EventSpot extends Point {
  /** The events at this point, in order. */
  readonly events: readonly number[];
  readonly shape: DotShape;
  readonly weight: Emphasis;
  /** True if none of the events changed anything. */
  readonly idle: boolean;
  /** True if the compared run has no such event. */
  readonly differs: boolean;
}

export interface Dots {
  readonly plot: Plot;
  readonly dots: readonly DotMark[];
}

export const dots = {
  layOut(drawing: Drawing): readonly DotMark[] {
    for (const box of getDotBoxes(drawing)) drawing.placer.block(box);
    return getDots(drawing);
  },

  paint(brush: Brush, { dots, plot }: Dots, palette: Palette): void {
    for (const dot of dots) if (dot.isDrawn) paintDot(brush, dot, plot.dot, palette);
  },

  /** Returns the first event at the point, or the next one if one of them is already selected. */
  eventAt({ dots }: Dots, point: Point, selection: number | null): number | null {
    const dot = nearest(dots, (mark) => distance(mark, point), HIT_RADIUS);
    if (!dot) return null;
    const index = selection === null ? -1 : dot.events.indexOf(selection);
    return dot.events[(index + 1) % dot.events.length] ?? null;
  },

  legend: [
    {
      kind: 'event',
      label: 'event',
      swatch: [{ path: discPath(13, 2.6), color: 'ink', fill: 'ink' }],
      isPresent: ({ dots }) => hasGlyph(dots, 'event'),
    },
    {
      kind: 'start',
      label: 'start',
      swatch: [{ path: 'M13 2v10', width: 2 }],
      isPresent: ({ dots }) => hasGlyph(dots, 'start'),
    },
    {
      kind: 'crash',
      label: 'crash',
      swatch: [{ path: 'M8.5 2.5l9 9m0-9l-9 9', color: 'bad' }],
      isPresent: ({ dots }) => hasGlyph(dots, 'crash'),
      findEvents: ({ trace }) => eventsOfKind(trace, 'crash'),
    },
    {
      kind: 'restart',
      label: 'restart',
      swatch: [{ path: 'M17.5 5.5a5 5 0 1 1-3-3M14 .5l3 2.2-3 2', color: 'ok' }],
      isPresent: ({ dots }) => hasGlyph(dots, 'restart'),
      findEvents: ({ trace }) => eventsOfKind(trace, 'restart'),
    },
    {
      kind: 'reset',
      label: 'connection reset',
      swatch: [{ path: 'M9.5 3.5l7 7m0-7l-7 7', color: 'wall' }],
      isPresent: ({ dots }) => hasGlyph(dots, 'linkDown'),
      findEvents: ({ trace }) => eventsOfKind(trace, 'linkDown'),
    },
    {
      kind: 'reconnect',
      label: 'reconnected',
      swatch: [{ path: discPath(13, 3.4), color: 'wall' }],
      isPresent: ({ dots }) => hasGlyph(dots, 'linkUp'),
      findEvents: ({ trace }) => eventsOfKind(trace, 'linkUp'),
    },
    {
      kind: 'change',
      label: 'clock or disk changed',
      swatch: [{ path: boxPath(9, 3, [8, 8]), color: 'unknown', fill: 'unknown' }],
      isPresent: ({ dots }) => hasGlyph(dots, 'change'),
      findEvents: ({ trace }) => eventsOfKind(trace, 'clock', 'slowSync'),
    },
    {
      kind: 'command',
      label: 'command',
      swatch: [
        { path: boxPath(7.5, 1.5, [11, 11]), color: 'accent', fill: 'accent' },
        { path: 'M11.5 4l3 3-3 3', color: 'paper' },
      ],
      isPresent: ({ dots }) => hasGlyph(dots, 'command'),
      findEvents: ({ trace }) => eventsOfKind(trace, 'command'),
    },
    {
      kind: 'timer',
      label: 'timer fired',
      swatch: [{ path: 'M9 2.5h8l-8 9h8z', color: 'ink', fill: 'ink' }],
      isPresent: ({ dots }) => hasGlyph(dots, 'timer'),
      findEvents: ({ trace }) => eventsOfKind(trace, 'timerFired'),
    },
  ] satisfies readonly LegendEntry<Dots>[],
};

/** Hit radius. A finger is wider than a dot. */
const HIT_RADIUS = 9;
/** Above this many visible events, lanes show density profiles instead of dots. */
const MAX_DOTS = { run: 2500, figure: 20_000 } as const;
/** More marks than this say only that the compared runs have drifted apart. */
const MAX_DIFFERENCES = 8;
/** Events closer than this many pixels share one mark. */
const MERGE_DISTANCE = 1;

const dotCache = new WeakMap<Drawing, readonly DotMark[]>();
const boxCache = new WeakMap<Drawing, readonly Box[]>();

/** Returns the space that the drawn dots take. */
export function getDotBoxes(drawing: Drawing): readonly Box[] {
  return memoize(boxCache, drawing, () =>
    mergeDotBoxes(getDots(drawing).filter(({ isDrawn }) => isDrawn)),
  );
}

function getDots(drawing: Drawing): readonly DotMark[] {
  return memoize(dotCache, drawing, () => {
    const events = countIfTooDense(drawing) > 0 ? [] : getVisibleEvents(drawing);
    const spots = drawing.plot.rows.flatMap((row, number) => {
      return layOutRow(drawing, row, mergeSorted(events[number] ?? []));
    });
    const marked = layOutMarkedDots(drawing).filter(
      ({ events: [one = -1] }) => !isAmong(spots, one),
    );
    const countsEvents = isAboutEvents(drawing);
    const differences = spots.filter((spot) => spot.differs && endsArrow(drawing, spot));
    const telling =
      getFocus(drawing).isFigure && differences.length > MAX_DIFFERENCES ? [] : differences;
    return [...spots, ...marked].map((spot): DotMark => {
      if (showsDetails(drawing) || telling.includes(spot) || isNotable(drawing, spot))
        return Object.assign(spot, { isDrawn: true });
      // A light cone sorts the arrows' ends into causes and effects.
      const isDrawn = countsEvents
        ? spot.shape !== 'start'
        : drawing.cone !== null && endsArrow(drawing, spot);
      return Object.assign(spot, { shape: 'event', isDrawn } as const);
    });
  });
}

/** A protocol that stamps its events with clocks counts them. */
function isAboutEvents({ traceIndex }: Drawing): boolean {
  return getDrawings(traceIndex.trace).items.some(
    ({ drawn }) => drawn.shape === 'value' || drawn.shape === 'clock',
  );
}

function endsArrow(drawing: Drawing, { events }: EventSpot): boolean {
  const { folding, getDepth } = getFocus(drawing);
  return events.map(folding.find).some((message) => message && getDepth(message) === 'front');
}

function isNotable(drawing: Drawing, { shape, events }: EventSpot): boolean {
  const { marked, traceIndex, plot } = drawing;
  if (events.some((event) => marked.has(event) || getTimeouts(traceIndex).has(event))) return true;
  // In a figure, the label of a loss or a crash already says that the connection broke.
  if (plot.timeScale.axis === 'story' && (shape === 'linkDown' || shape === 'linkUp'))
    return events.some((event) => isUnexplainedReset(traceIndex.trace, event));
  return BY_SEVERITY.includes(shape);
}

/** True if a connection breaks between two running nodes, and not because a message is dropped. */
function isUnexplainedReset(trace: Trace, event: number): boolean {
  const isReset = (one: number): boolean => one < trace.length && trace.kind(one) === 'linkDown';
  const cause = trace.cause(event);
  if (!isReset(event) || (cause >= 0 && trace.kind(cause) === 'lose')) return false;
  return [event - 1, event + 1].some(
    (one) => isReset(one) && trace.lane(one) === trace.peerLane(event),
  );
}

/** Returns the number of visible events if there are too many for dots, and 0 otherwise. */
export function countIfTooDense(drawing: Drawing): number {
  const total = getVisibleEvents(drawing)
    .flat()
    .reduce((sum, { length }) => sum + length, 0);
  return total > MAX_DOTS[getFocus(drawing).isFigure ? 'figure' : 'run'] ? total : 0;
}

const cache = new WeakMap<Drawing, readonly (readonly Uint32Array[])[]>();

/** Returns the visible events by row and track. */
function getVisibleEvents(drawing: Drawing): readonly (readonly Uint32Array[])[] {
  return memoize(cache, drawing, () => {
    const { rows, timeScale, view } = drawing.plot;
    const first = timeScale.firstEvent(timeScale.toAxis(view.from));
    const end = timeScale.firstEvent(timeScale.toAxis(view.until));
    // Log entries and spans have their own marks.
    if (['log', 'spans'].includes(getContent(drawing.traceIndex.trace.data))) return [];
    return rows.map(({ tracks, isOffscreen }) =>
      (isOffscreen ? [] : tracks).map(({ events }) =>
        events.subarray(before(events, first), before(events, end)),
      ),
    );
  });
}

function hasGlyph(dots: readonly DotMark[], wanted: DotShape): boolean {
  // A diamond replaces the glyph of a routine event.
  const isFault = BY_SEVERITY.includes(wanted);
  return dots.some(
    ({ shape, isDrawn, differs }) => isDrawn && shape === wanted && (isFault || !differs),
  );
}

function isAmong(dots: readonly EventSpot[], event: number): boolean {
  return dots.some(({ events }) => events.includes(event));
}

/** Merges touching dots into boxes. The dots must be ordered by lane and then by time. */
function mergeDotBoxes(dots: readonly DotMark[]): Box[] {
  const boxes: { -readonly [side in keyof Box]: number }[] = [];
  for (const dot of dots) {
    // A highlighted dot may have a ring.
    const width = dot.weight === 'lit' ? 18 : dot.shape === 'event' && !dot.differs ? 7 : 12;
    const box = boxAround(dot, width, 7);
    const last = boxes.at(-1);
    const touches = last?.top === box.top && box.left <= last.right && box.left >= last.left;
    if (last && touches) last.right = box.right;
    else boxes.push(box);
  }
  return boxes;
}

/** Merges the events of a row's strands into one sorted list. */
function mergeSorted(ranges: readonly Uint32Array[]): Uint32Array {
  const [first = new Uint32Array(), ...others] = ranges;
  if (others.length === 0) return first;
  return Uint32Array.from(ranges.flatMap((range) => [...range])).sort();
}

function layOutRow(drawing: Drawing, { y }: Row, events: Uint32Array): EventSpot[] {
  const spots: { readonly x: number; readonly events: number[] }[] = [];
  const { spanByEvent } = drawing.traceIndex;
  // The Elastic axis hides a message with its dots.
  const isElastic = drawing.plot.timeScale.axis === 'story';
  const isHidden = (event: number): boolean => {
    const message = spanByEvent[event] ?? -1;
    return message >= 0 && isMessageHidden(drawing, message);
  };
  for (const event of events) {
    if (isElastic && isHidden(event)) continue;
    const x = drawing.plot.xOf(event);
    const last = spots.at(-1);
    if (last && x - last.x < MERGE_DISTANCE) last.events.push(event);
    else spots.push({ x, events: [event] });
  }
  const { folding, getDepth } = getFocus(drawing);
  const isIdle = (event: number): boolean => {
    const message = folding.find(event);
    return message !== undefined && getDepth(message) !== 'front';
  };
  return spots.map(({ x, events: spotEvents }) => ({
    x,
    y,
    events: spotEvents,
    shape: chooseShape(drawing, spotEvents),
    weight: getDotEmphasis(drawing, spotEvents),
    idle: spotEvents.every(isIdle),
    differs: drawing.differs !== null && spotEvents.some((event) => drawing.differs?.[event] === 1),
  }));
}

/**
 * Returns a dot's emphasis. A dot with an event that differs from the compared run is not dimmed,
 * even if it also has an event that both runs share.
 */
function getDotEmphasis(drawing: Drawing, events: readonly number[]): Emphasis {
  if (drawing.isPlain) return 'plain';
  const weights = events.map((event) => getEmphasis(drawing, event));
  if (drawing.differs && weights.includes('plain') && !weights.includes('lit')) return 'plain';
  return getEmphasis(drawing, ...events);
}

/** The most severe event at a point determines the glyph. */
function chooseShape({ traceIndex }: Drawing, events: readonly number[]): DotShape {
  const [first = 0] = events;
  if (events.length === 1) return SHAPES[traceIndex.trace.kind(first)] ?? 'event';
  const shapes = events.map((event) => SHAPES[traceIndex.trace.kind(event)] ?? 'event');
  return BY_SEVERITY.find((shape) => shapes.includes(shape)) ?? shapes[0] ?? 'event';
}

const SHAPES: Partial<Readonly<Record<EventKind, DotShape>>> = {
  start: 'start',
  timerFired: 'timer',
  crash: 'crash',
  restart: 'restart',
  pause: 'pause',
  resume: 'resume',
  linkDown: 'linkDown',
  linkUp: 'linkUp',
  clock: 'change',
  slowSync: 'change',
  command: 'command',
};

const BY_SEVERITY: readonly DotShape[] = [
  ...(['crash', 'restart', 'pause', 'resume', 'linkDown', 'linkUp', 'change'] as const),
  'command',
];

/** Returns dots for the selection and the witness. Steps and facts have no dot otherwise. */
function layOutMarkedDots(drawing: Drawing): EventSpot[] {
  const { traceIndex, plot, marked } = drawing;
  const { trace } = traceIndex;
  return [...marked].flatMap((event) => {
    const row = plot.rowOf(event);
    if (!row || trace.kind(event) === 'lose') return [];
    if (trace.data.annotations && trace.kind(event) === 'note') return [];
    const shape = chooseShape(drawing, [event]);
    const differs = drawing.differs?.[event] === 1;
    const spot = { x: plot.xOf(event), y: findEventY(drawing, row, event) };
    const highlight = { weight: 'lit', idle: false } as const;
    return { ...spot, events: [event], shape, differs, ...highlight };
  });
}

function paintDot(brush: Brush, dot: DotMark, radius: number, palette: Palette): void {
  brush.globalAlpha = OPACITY[dot.weight];
  if (dot.differs) paintDiffers(brush, dot, radius, palette);
  else if (dot.idle && dot.weight !== 'lit') paintIdle(brush, dot, radius, palette);
  else paintGlyph(brush, dot, radius, palette);
  brush.globalAlpha = 1;
}

/** Paints a small dot, which is enough for a heartbeat. */
function paintIdle(brush: Brush, { x, y }: DotMark, radius: number, palette: Palette): void {
  brush.fillStyle = palette.soft;
  fillDisc(brush, x, y, radius * 0.5);
}

/** Paints an event unique to this run as a diamond. Any fault glyph goes inside it. */
function paintDiffers(brush: Brush, dot: DotMark, radius: number, palette: Palette): void {
  const { shape } = dot;
  const isPlain = shape === 'event' || shape === 'start' || shape === 'timer';
  const size = radius * (isPlain ? 1.9 : 3.2);
  fillPath(brush, diamond(dot, size + 1.5), palette.paper);
  if (isPlain) return fillPath(brush, diamond(dot, size), palette.accent);
  const outline = diamond(dot, size);
  strokePath(brush, [...outline, ...outline.slice(0, 2)], { color: palette.accent, width: 1.6 });
  paintGlyph(brush, dot, radius, palette);
}

/** Yields all events of these kinds in the whole run. */
export function* eventsOfKind(trace: Trace, ...kinds: readonly EventKind[]): Iterable<number> {
  const wanted = new Set(kinds);
  for (let event = 0; event < trace.length; event++) {
    if (wanted.has(trace.kind(event))) yield event;
  }
}
