/**
 * Dot plot layout. Each run is a dot, placed on the axis by the measure that decides its outcome.
 * If there is no measure, the dots fill rows, starting with the runs that had the outcome in
 * question.
 *
 *        ○            ●  ●
 *     ○  ○  ○  │  ●   ●  ●  ●
 *     ─────────┴──────────────  ms
 */
import { ticks } from 'd3-array';
import { scaleLinear } from 'd3-scale';
import type { RateQuestion } from '../../../sim-core/lesson/question.ts';
import type { SeedOutcome } from '../../../sim-core/reports/sample.ts';

export interface RunDot {
  readonly seed: number;
  readonly x: number;
  readonly y: number;
  /** True if the run had the outcome in question. */
  readonly counts: boolean;
  readonly measure: number | null;
}

export interface DotLayout {
  readonly dots: readonly RunDot[];
  readonly radius: number;
  readonly ticks: readonly { readonly x: number; readonly text: string }[];
  /** The x position of 0, or null unless there are runs on both sides of 0. */
  readonly zero: number | null;
  /** Position of the baseline. */
  readonly baseline: number;
}

export interface Size {
  readonly width: number;
  readonly height: number;
}

const MAX_RADIUS = 13;
const MIN_RADIUS = 1.6;
/** Height of the tick labels below the baseline. */
const LABEL_HEIGHT = 24;
const SPACING = 1.12;

export function layOutDots(
  outcomes: readonly SeedOutcome[],
  { counts, by }: Pick<RateQuestion, 'counts' | 'by'>,
  room: Size,
): DotLayout {
  const applicable = outcomes.filter(({ right }) => right !== null);
  const runs = applicable.map(({ seed, right, measure }) => {
    return { seed, measure, counts: counts.includes(right ?? -1) };
  });
  const measured = runs.filter(({ measure }) => measure !== null);
  if (!by || measured.length <= runs.length / 2) return layOutRows(runs, room);
  return by.unit === 'times' ? layOutCells(measured, room) : layOutAxis(runs, by.unit, room);
}

type Run = Omit<RunDot, 'x' | 'y'>;

function layOutRows(runs: readonly Run[], { width, height }: Size): DotLayout {
  const sorted = [...runs.filter((run) => run.counts), ...runs.filter((run) => !run.counts)];
  const radius = findRadius((size) => {
    const across = Math.max(1, Math.floor(width / size));
    return Math.ceil(sorted.length / across) * size <= height;
  });
  const size = 2 * radius * SPACING;
  const across = Math.max(1, Math.floor(width / size));
  const dots = sorted.map((run, index) => ({
    ...run,
    x: ((index % across) + 0.5) * size,
    y: (Math.floor(index / across) + 0.5) * size,
  }));
  return { dots, radius, ticks: [], zero: null, baseline: height };
}

/** Gives each distinct value of the measure its own cell, with as many dots per row as fit. */
function layOutCells(runs: readonly Run[], { width, height }: Size): DotLayout {
  const values = [...new Set(runs.map(({ measure }) => measure ?? 0))].sort((a, b) => a - b);
  const cells = values.map((value) => runs.filter(({ measure }) => measure === value));
  const baseline = height - LABEL_HEIGHT;
  const cell = width / values.length;
  const dotsPerRow = (size: number) => Math.max(1, Math.floor((0.86 * cell) / size));
  const maxDots = Math.max(...cells.map(({ length }) => length));
  const radius = findRadius((size) => Math.ceil(maxDots / dotsPerRow(size)) * size <= baseline);
  const size = 2 * radius * SPACING;
  const across = dotsPerRow(size);
  const dots = cells.flatMap((inside, index) => {
    const used = Math.min(across, inside.length);
    const left = (index + 0.5) * cell - (used * size) / 2;
    return inside.map((run, number) => ({
      ...run,
      x: left + ((number % across) + 0.5) * size,
      y: baseline - (Math.floor(number / across) + 0.55) * size,
    }));
  });
  const labels = values.map((value, index) => ({ x: (index + 0.5) * cell, text: String(value) }));
  return { dots, radius, ticks: labels, zero: null, baseline };
}

/** Stacks dots along an axis. Runs without a measure get a separate column on the left. */
function layOutAxis(runs: readonly Run[], unit: string, { width, height }: Size): DotLayout {
  const values = runs.flatMap(({ measure }) => measure ?? []);
  const low = Math.min(...values);
  const high = Math.max(...values);
  const hasUnmeasured = runs.length > values.length;
  const baseline = height - LABEL_HEIGHT;
  const computeColumns = (size: number) => {
    const left = hasUnmeasured ? 2.5 * size : 0;
    const columns = Math.max(1, Math.floor((width - left) / size) - 1);
    const scale = scaleLinear([low, Math.max(high, low + 1)], [0, columns - 1]);
    const columnOf = (value: number) => {
      const column = Math.round(scale(value));
      // Keep negative and positive values on opposite sides of the zero line.
      const zero = scale(0);
      if (low >= 0 || high <= 0) return column;
      return value < 0 ? Math.min(column, Math.ceil(zero) - 1) : Math.max(column, Math.ceil(zero));
    };
    return { left, scale, columnOf };
  };
  const maxStack = (size: number) => {
    const { columnOf } = computeColumns(size);
    const stacks = new Map<number, number>();
    for (const { measure } of runs) {
      const column = measure === null ? -1 : columnOf(measure);
      stacks.set(column, (stacks.get(column) ?? 0) + 1);
    }
    return Math.max(1, ...stacks.values());
  };
  const radius = findRadius((size) => maxStack(size) * size <= baseline);
  const size = 2 * radius * SPACING;
  const { left, scale, columnOf } = computeColumns(size);
  const heights = new Map<number, number>();
  const xOf = (column: number) => (column < 0 ? size * 0.6 : left + (column + 0.5) * size);
  const order = [...runs].sort((a, b) => (a.measure ?? 0) - (b.measure ?? 0) || a.seed - b.seed);
  const dots = order.map((run) => {
    const column = run.measure === null ? -1 : columnOf(run.measure);
    const level = heights.get(column) ?? 0;
    heights.set(column, level + 1);
    return { ...run, x: xOf(column), y: baseline - (level + 0.55) * size };
  });
  const zero = low < 0 && high >= 0 ? left + Math.ceil(scale(0)) * size : null;
  const labels = ticks(low, high, Math.max(2, Math.floor(width / 110))).map((value) => {
    const x = value === 0 && zero !== null ? zero : xOf(scale(value));
    return { x, text: formatMeasure(value, unit) };
  });
  return { dots, radius, ticks: labels, zero, baseline };
}

/** Returns the largest radius at which the dots fit. */
function findRadius(fits: (size: number) => boolean): number {
  for (let radius = MAX_RADIUS; radius > MIN_RADIUS; radius *= 0.94) {
    if (fits(2 * radius * SPACING)) return radius;
  }
  return MIN_RADIUS;
}

export function formatMeasure(value: number, unit: string): string {
  const number = unit === 'ms' ? Math.round(value / 100) / 10 : value;
  const sign = number > 0 ? '+' : number < 0 ? '−' : '';
  return unit === 'ms' ? `${sign}${Math.abs(number)} ms` : String(number);
}
