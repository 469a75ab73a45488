/** Axis layout: ticks and breaks. */
import { grouped } from '../../../sim-core/base/numbers-in-words.ts';
import { tickStep } from 'd3-array';
import type { Drawing } from '../sheet/drawing.ts';
import { widthOf } from '../../canvas/room.ts';
import type { BreakMark, Tick } from '../sheet/foot.ts';
import type { Sheet } from '../sheet/sheet.ts';
import type { TimeView } from '../../axis/view.ts';
import { lengthWords } from '../../words/wording.ts';
import type { Pace } from '../../axis/axis.ts';

/** Width needed per tick label. */
const PER_TICK = 88;
/** Approximate number of ticks in a view. */
const FIGURES = 10;

/** Computes the ticks. There are none inside a break. */
export function ticksOf(drawing: Drawing): Tick[] {
  const { plot } = drawing;
  const { area, view, timeScale } = plot;
  if (timeScale.axis === 'logical') return numbersOf(drawing);
  if (timeScale.axis === 'warped') return timesOf(drawing);
  const count = Math.max(2, Math.floor((area.right - area.left) / PER_TICK));
  const length = timeScale.toAxis(view.until) - timeScale.toAxis(view.from);
  const unit = unitFor(length / count);
  const step = tickStep(0, length / unit.micros, count);
  const digits = Math.max(0, -Math.floor(Math.log10(step)));
  const ticks: Tick[] = [];
  const breaks = breaksOf(drawing);
  for (const { from, until } of busyStretches(timeScale, view)) {
    const first = Math.ceil(Math.max(0, from) / unit.micros / step);
    const last = Math.floor(until / unit.micros / step);
    for (let i = first; i <= last; i++) {
      const text = i === 0 ? '0' : `${figure(i * step, digits)} ${unit.name}`;
      const tick = { x: sharp(plot.x(i * step * unit.micros)), text };
      if (!isUnderBreak(breaks, tick)) add(plot, ticks, tick);
    }
  }
  return ticks;
}

/** Ticks of the logical axis: event numbers, as in the event table. */
function numbersOf({ traceIndex, plot }: Drawing): Tick[] {
  const { area, view, timeScale } = plot;
  const [from, until] = [timeScale.toAxis(view.from), timeScale.toAxis(view.until)];
  const count = Math.max(2, Math.floor((area.right - area.left) / PER_TICK));
  const step = Math.max(1, tickStep(from, until, count));
  const ticks: Tick[] = [];
  for (let place = Math.max(1, Math.ceil(from / step) * step); place <= until; place += step) {
    const event = timeScale.firstEvent(place);
    if (event >= traceIndex.trace.length) break;
    add(plot, ticks, { x: sharp(plot.xOf(event)), text: `#${grouped(event)}` });
  }
  return ticks;
}

/**
 * Ticks of the compressed axis: the roundest time near each evenly spaced position. The precision
 * depends on how much time lies to either side.
 */
function timesOf({ traceIndex, plot }: Drawing): Tick[] {
  const { area, view } = plot;
  const unit = unitFor((view.until - view.from) / FIGURES);
  const ticks: Tick[] = [];
  for (let x = area.left; x <= area.right; x += PER_TICK) {
    const [before, after] = [plot.at(x - PER_TICK / 3), plot.at(x + PER_TICK / 3)];
    const at = roundest(Math.max(0, before), Math.min(after, traceIndex.trace.ends));
    if (at !== null && plot.x(at) >= area.left)
      add(plot, ticks, { x: sharp(plot.x(at)), text: instantWords(at, unit) });
  }
  return ticks;
}

/**
 * Returns a time in the range with the fewest significant digits, or null if the range is empty.
 */
function roundest(from: number, until: number): number | null {
  if (from > until) return null;
  for (let unit = 10 ** Math.ceil(Math.log10(until + 1)); unit >= 1; unit /= 10) {
    for (const step of [unit, unit / 2]) {
      const at = Math.ceil(from / step) * step;
      if (at <= until) return at;
    }
  }
  return Math.round((from + until) / 2);
}

/** Appends a tick if its label fits after the previous one. */
function add({ width }: Sheet, ticks: Tick[], tick: Tick): void {
  const room = widthOf(tick.text, 'code');
  const before = ticks.at(-1)?.x ?? -Infinity;
  if (tick.x - before >= room + 10 && tick.x + room / 2 <= width) ticks.push(tick);
}

/** True if the tick's label would overlap a break's label. */
function isUnderBreak(breaks: readonly BreakMark[], { x, text }: Tick): boolean {
  const reach = widthOf(text, 'code') / 2 + 6;
  return breaks.some(({ label }) => {
    return label && Math.abs(label.x - x) < reach + widthOf(label.text, 'words') / 2;
  });
}

/** Snaps to the pixel centre, so that a one-pixel line is crisp. */
function sharp(x: number): number {
  return Math.floor(x) + 0.5;
}

/** Returns the visible time ranges between breaks. */
function busyStretches(pace: Pace, { from, until }: TimeView): TimeView[] {
  const stretches: TimeView[] = [];
  let start = from;
  for (const pause of pace.breaks) {
    if (pause.until <= from || pause.from >= until) continue;
    stretches.push({ from: start, until: pause.from });
    start = pause.until;
  }
  return [...stretches, { from: start, until }];
}

/** Lays out the visible breaks. Each is labelled with its duration, or the axis would mislead. */
export function breaksOf({ plot }: Drawing): BreakMark[] {
  const { area, timeScale } = plot;
  return timeScale.breaks.flatMap(({ from, until }) => {
    const [left, right] = [plot.x(from), plot.x(until)];
    if (right < area.left || left > area.right) return [];
    const within = { left: Math.max(left, area.left), right: Math.min(right, area.right) };
    const middle = (within.left + within.right) / 2;
    const text = `${lengthWords(until - from)} later`;
    const fits = widthOf(text, 'words') + 8 < within.right - within.left;
    const label = { text, x: middle, y: (plot.axis ?? 0) + 13, align: 'center', turn: 0 } as const;
    return [{ ...within, label: fits && plot.axis !== null ? label : null }];
  });
}

function instantWords(at: number, { name, micros }: Unit): string {
  if (at === 0) return '0';
  const [whole = '', rest = ''] = (at / micros)
    .toFixed(6)
    .replace(/\.?0+$/, '')
    .split('.');
  return `${grouped(Number(whole))}${rest === '' ? '' : `.${rest}`} ${name}`;
}

interface Unit {
  readonly name: string;
  readonly micros: number;
}

/** Chooses seconds, milliseconds or microseconds from the tick spacing. */
function unitFor(apart: number): Unit {
  if (apart >= 500_000) return { name: 's', micros: 1_000_000 };
  return apart < 10 ? { name: 'µs', micros: 1 } : { name: 'ms', micros: 1000 };
}

/** Formats a tick value with the given decimals and thousands separators. */
function figure(value: number, digits: number): string {
  const [whole = '', part] = value.toFixed(digits).split('.');
  const grouping = grouped(Number(whole));
  return part === undefined ? grouping : `${grouping}.${part}`;
}
