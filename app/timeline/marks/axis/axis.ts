/** Axis layout: ticks and breaks. */
import { formatNumber } from '../../../../sim-core/base/text/format.ts';
import { hasLogicalTime, STEP } from '../../../../sim-core/trace/annotations.ts';
import { tickStep } from 'd3-array';
import type { Drawing } from '../../plot/drawing.ts';
import { textWidth } from '../../../model/canvas/label-placer.ts';
import { getFigure } from '../../../model/figure/figure.ts';
import { isUnderParting, type BreakMark, type Tick } from '../../plot/footer.ts';
import type { Plot } from '../../plot/plot.ts';
import type { TimeView } from '../../../model/axis/view.ts';
import { formatTraceDuration, formatTraceTime } from '../../../model/text/trace-time.ts';
import type { TimeScale } from '../../../model/axis/axis.ts';
import { compressions } from './compressions.ts';
import {
  DAY,
  formatLongTime,
  formatTime,
  HOUR,
  MINUTE,
  formatRoundedTime,
} from '../../../../sim-core/base/time.ts';

/** Width needed per tick label. */
const TICK_SPACING = 88;
/** Approximate number of ticks in a view. */
const TICKS_PER_VIEW = 10;

const LONG_STEPS = [100 * DAY, 10 * DAY, DAY, 6 * HOUR, HOUR, 10 * MINUTE, MINUTE];

/** Computes the ticks. There are none inside a break. */
export function computeTicks(drawing: Drawing, spacing = TICK_SPACING): Tick[] {
  const { plot } = drawing;
  const { area, view, timeScale } = plot;
  if (timeScale.axis === 'logical') return computeLogicalTicks(drawing);
  if (timeScale.axis === 'warped') return computeWarpedTicks(drawing);
  if (isFrame(drawing) && view.until - view.from < 2) {
    // The frame shows one instant, between its margins.
    const at = Math.ceil(view.from);
    return [{ x: snapToPixel(plot.x(at)), text: formatInstant(at, chooseUnit(drawing, 1000)) }];
  }
  if (timeScale.elastic?.isLinear === false) {
    const compressed = compressions.layOut(drawing);
    return computeWarpedTicks(drawing).filter((tick) => !isUnderBreak(compressed, tick));
  }
  const count = Math.max(2, Math.floor((area.right - area.left) / spacing));
  const length = timeScale.elastic
    ? view.until - view.from
    : timeScale.toAxis(view.until) - timeScale.toAxis(view.from);
  const unit = chooseUnit(drawing, length / count);
  const step = Math.max(unit.least, tickStep(0, length / unit.micros, count));
  const digits = Math.max(0, -Math.floor(Math.log10(step)));
  const ticks: Tick[] = [];
  const breaks = layOutBreaks(drawing);
  for (const { from, until } of findBusyRanges(timeScale, view)) {
    const first = Math.ceil(Math.max(0, from) / unit.micros / step);
    const last = Math.floor(until / unit.micros / step);
    for (let i = first; i <= last; i++) {
      const at = i * step * unit.micros;
      const text =
        formatLate(at, unit) ?? (i === 0 ? '0' : unit.format(formatTick(i * step, digits)));
      const tick = { x: snapToPixel(plot.x(at)), text };
      if (!isUnderBreak(breaks, tick)) addTick(plot, ticks, tick);
    }
  }
  return ticks;
}

function isFrame({ traceIndex }: Drawing): boolean {
  return getFigure(traceIndex.trace)?.frame !== undefined;
}

/** Ticks of the logical axis: event numbers, as in the event table. */
function computeLogicalTicks({ traceIndex, plot }: Drawing): Tick[] {
  const { area, view, timeScale } = plot;
  const from = timeScale.toAxis(view.from);
  const until = timeScale.toAxis(view.until);
  const count = Math.max(2, Math.floor((area.right - area.left) / TICK_SPACING));
  const step = Math.max(1, tickStep(from, until, count));
  const ticks: Tick[] = [];
  for (
    let position = Math.max(1, Math.ceil(from / step) * step);
    position <= until;
    position += step
  ) {
    const event = timeScale.firstEvent(position);
    if (event >= traceIndex.trace.length) break;
    addTick(plot, ticks, { x: snapToPixel(plot.xOf(event)), text: `#${formatNumber(event)}` });
  }
  return ticks;
}

/**
 * Ticks of a non-linear axis: the roundest time near each evenly spaced position. The precision
 * depends on how much time lies to either side.
 */
function computeWarpedTicks(drawing: Drawing): Tick[] {
  const { plot } = drawing;
  const { area, view } = plot;
  const unit = chooseUnit(drawing, (view.until - view.from) / TICKS_PER_VIEW);
  // Whole steps may be far apart, so the search for them leaves no gaps.
  const reach = TICK_SPACING / (unit.least > 0 ? 2 : 3);
  // The last microsecond of a frame or a run of steps only makes room for its final values.
  const end = plot.axisEnd - (isFrame(drawing) || drawing.traceIndex.trace.data.isStepwise ? 1 : 0);
  const ticks: Tick[] = [];
  for (let x = area.left; x <= area.right; x += TICK_SPACING) {
    const before = plot.at(x - reach);
    const after = plot.at(x + reach);
    const at = findRoundestTime(Math.max(0, before), Math.min(after, end));
    const isWhole = (at ?? 0) % (unit.least === 0 ? 1 : unit.micros) === 0;
    if (at !== null && isWhole && plot.x(at) >= area.left)
      addTick(plot, ticks, { x: snapToPixel(plot.x(at)), text: formatInstant(at, unit) });
  }
  return ticks;
}

/**
 * Returns a time in the range with the fewest significant digits, or null if the range is empty.
 */
function findRoundestTime(from: number, until: number): number | null {
  if (from > until) return null;
  for (const unit of until > HOUR ? LONG_STEPS : []) {
    if (Math.ceil(from / unit) * unit <= until) return Math.ceil(from / unit) * unit;
  }
  for (let unit = 10 ** Math.ceil(Math.log10(until + 1)); unit >= 1; unit /= 10) {
    for (const step of [unit, unit / 2]) {
      const at = Math.ceil(from / step) * step;
      if (at <= until) return at;
    }
  }
  return Math.round((from + until) / 2);
}

/** Appends a tick if its label fits after the previous one. */
function addTick(plot: Plot, ticks: Tick[], tick: Tick): void {
  const labelWidth = textWidth(tick.text, 'words');
  if (isUnderParting(plot, tick.x, labelWidth)) return;
  const { x: before = -Infinity, text = '' } = ticks.at(-1) ?? {};
  const needed = Math.max(labelWidth, (labelWidth + textWidth(text, 'words')) / 2) + 10;
  if (tick.x - before >= needed && tick.x + labelWidth / 2 <= plot.width) ticks.push(tick);
}

/** True if the tick's label would overlap a break's label, or lie within the break. */
function isUnderBreak(breaks: readonly BreakMark[], { x, text }: Tick): boolean {
  const reach = textWidth(text, 'words') / 2 + 10;
  return breaks.some(({ label, left, right }) => {
    if (left + 1 < x && x < right - 1) return true;
    return label && Math.abs(label.x - x) < reach + textWidth(label.text, 'words') / 2;
  });
}

/** Snaps to the pixel centre, so that a one-pixel line is crisp. */
function snapToPixel(x: number): number {
  return Math.floor(x) + 0.5;
}

/** Returns the visible time ranges between breaks. */
function findBusyRanges(timeScale: TimeScale, { from, until }: TimeView): TimeView[] {
  const ranges: TimeView[] = [];
  let start = from;
  for (const pause of timeScale.breaks) {
    if (pause.until <= from || pause.from >= until) continue;
    ranges.push({ from: start, until: pause.from });
    start = pause.until;
  }
  return [...ranges, { from: start, until }];
}

/**
 * Lays out the visible breaks. Each is labelled with its duration, so that the axis does not
 * mislead.
 */
export function layOutBreaks({ plot, traceIndex: { trace } }: Drawing): BreakMark[] {
  const { area, timeScale } = plot;
  return timeScale.breaks.flatMap(({ from, until }) => {
    const left = plot.x(from);
    const right = plot.x(until);
    if (right < area.left || left > area.right) return [];
    const within = { left: Math.max(left, area.left), right: Math.min(right, area.right) };
    const middle = (within.left + within.right) / 2;
    const duration = formatTraceDuration(trace, until - from, formatRoundedTime);
    const text = duration === null ? `to ${formatTraceTime(trace, until)}` : `${duration} later`;
    const width = textWidth(text, 'words');
    const fits = width + 8 < within.right - within.left && !isUnderParting(plot, middle, width);
    const label = { text, x: middle, y: (plot.axis ?? 0) + 13, align: 'center' } as const;
    return [{ ...within, label: fits && plot.axis !== null ? label : null }];
  });
}

/** Returns null within the first hour, and for logical time. */
function formatLate(at: number, { least }: Unit): string | null {
  return at > HOUR && least === 0 ? formatTime(Math.round(at)) : null;
}

function formatInstant(at: number, unit: Unit): string {
  const { format, micros } = unit;
  const text = at === 0 ? '0' : formatLate(at, unit);
  if (text !== null) return text;
  const [whole = '', rest = ''] = (at / micros)
    .toFixed(6)
    .replace(/\.?0+$/, '')
    .split('.');
  return format(`${formatNumber(Number(whole))}${rest === '' ? '' : `.${rest}`}`);
}

interface Unit {
  readonly format: (number: string) => string;
  readonly micros: number;
  /** The least distance between ticks, in this unit. A step cannot be divided. */
  readonly least: number;
}

/** Chooses steps for logical time. Otherwise the tick spacing decides. */
function chooseUnit({ traceIndex: { trace } }: Drawing, spacing: number): Unit {
  if (hasLogicalTime(trace.data))
    return { format: (step) => `step ${step}`, micros: STEP, least: 1 };
  if (spacing >= HOUR / 6) {
    const micros = spacing >= DAY ? DAY : spacing >= HOUR ? HOUR : MINUTE;
    return {
      format: (count) => formatLongTime(Math.round(Number(count) * micros)),
      micros,
      least: 0,
    };
  }
  const [name, micros] =
    spacing >= 500_000 ? ['s', 1_000_000] : spacing < 10 ? ['µs', 1] : ['ms', 1000];
  return { format: (number) => `${number} ${name}`, micros, least: 0 };
}

/** Formats a tick value with the given decimals and thousands separators. */
function formatTick(value: number, digits: number): string {
  const [whole = '', part] = value.toFixed(digits).split('.');
  const grouping = formatNumber(Number(whole));
  return part === undefined ? grouping : `${grouping}.${part}`;
}
