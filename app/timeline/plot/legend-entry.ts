/** Legend entries. Each mark supplies a label, a swatch and a way to find its events. */
import type { Palette } from '../../model/canvas/palette.ts';
import type { DisplayState } from './drawing.ts';
import type { TraceIndex } from '../../model/trace-index/trace-index.ts';
import type { Tone } from '../../model/text/tone.ts';

/** `Part` is the part of the scene that the entry needs. */
export interface LegendEntry<Part> {
  readonly kind: string;
  readonly label: string;
  /** Returns the label, if it depends on the scene. */
  readonly getLabel?: (scene: Part) => string;
  readonly swatch: readonly SwatchPath[];
  /** True if the scene has such a mark. */
  readonly isPresent: (scene: Part) => boolean;
  /** True if the scene's own labels explain the mark. Only the full legend then lists it. */
  readonly isLabelled?: (scene: Part) => boolean;
  /** Returns the tone, for a mark that has a verdict's colour. */
  readonly getTone?: (scene: Part) => Tone | null;
  /**
   * Returns an event for each such mark in the run, visible or not, in any order. Omitted for marks
   * that belong to the diagram and not to the run. Their legend entries are not clickable.
   */
  readonly findEvents?: (traceIndex: TraceIndex, display: DisplayState) => Iterable<number>;
}

/** An SVG path in a box of 26 by 14 CSS pixels. */
export interface SwatchPath {
  readonly path: string;
  /** Defaults to the verdict's colour, or to the text colour. */
  readonly color?: keyof Palette;
  readonly fill?: keyof Palette;
  /** Defaults to 1.4. */
  readonly width?: number;
  readonly dash?: string;
}

type Size = readonly [number, number];

/** @param corner the corner radius */
export function boxPath(x: number, y: number, [width, height]: Size, corner = 0): string {
  if (corner === 0) return `M${x} ${y}h${width}v${height}h${-width}z`;
  const arc = (dx: 1 | -1, dy: 1 | -1): string =>
    `a${corner} ${corner} 0 0 1 ${dx * corner} ${dy * corner}`;
  const across = width - 2 * corner;
  const down = height - 2 * corner;
  const top = `M${x + corner} ${y}h${across}${arc(1, 1)}v${down}`;
  return `${top}${arc(-1, 1)}h${-across}${arc(-1, -1)}v${-down}${arc(1, -1)}z`;
}

export function discPath(x: number, radius: number): string {
  const half = `a${radius} ${radius} 0 1 1`;
  return `M${x + radius} 7${half} ${-2 * radius} 0${half} ${2 * radius} 0z`;
}

/** Swatch path for any interval. */
export const BAR = boxPath(1, 2, [24, 10], 3);
