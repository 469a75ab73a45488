/** Viewport of a drawing: its scale and its centre point. */
import type { Rectangle } from './graph.ts';

export interface Viewport {
  readonly scale: number;
  /** In drawing units. */
  readonly middle: { readonly x: number; readonly y: number };
}

export interface ViewportSize {
  readonly width: number;
  readonly height: number;
}

/** Zoom limits. */
const MIN_SCALE = 0.3;
const MAX_SCALE = 2.5;

/** A small drawing grows with its window, up to this scale. */
const MAX_FIT = 1.6;
/** The scale at which text reads well. */
const READABLE_SCALE = 0.86;
/** The scale at which the names of states can still be read. */
const LEGIBLE_SCALE = 0.7;
/** Room around an area in focus, in pixels. */
const MARGIN = 8;

export function fitAll(drawing: ViewportSize, window: ViewportSize): Viewport {
  const scale = Math.min(MAX_FIT, window.width / drawing.width, window.height / drawing.height);
  return { scale, middle: getCentre(drawing) };
}

export function isLegible(drawing: ViewportSize, window: ViewportSize): boolean {
  return fitAll(drawing, window).scale >= LEGIBLE_SCALE;
}

/** Fits the whole drawing if it stays legible. Otherwise shows the first of the areas that does. */
export function fitReadable(
  drawing: ViewportSize,
  window: ViewportSize,
  areas: readonly Rectangle[],
): Viewport {
  const whole = fitAll(drawing, window);
  const room = { width: window.width - 2 * MARGIN, height: window.height - 2 * MARGIN };
  const area = areas.find((one) => isLegible(one, room));
  if (isLegible(drawing, window) || !area) return whole;
  const scale = Math.min(READABLE_SCALE, fitAll(area, room).scale);
  // The view leaves no empty space at the drawing's edges. An area without width is a left edge.
  const centre = (at: number, of: number, pixels: number): number => {
    const half = pixels / scale / 2;
    return of <= 2 * half ? of / 2 : Math.max(half, Math.min(of - half, at));
  };
  const x = centre(area.x + (area.width || room.width / scale) / 2, drawing.width, window.width);
  const y = centre(area.y + area.height / 2, drawing.height, window.height);
  return { scale, middle: { x, y } };
}

export function zoom({ scale, middle }: Viewport, by: number): Viewport {
  return { scale: Math.max(MIN_SCALE, Math.min(MAX_SCALE, scale * by)), middle };
}

/** Pans by screen pixels. The centre stays within the drawing. */
export function pan(
  { scale, middle }: Viewport,
  by: Viewport['middle'],
  of: ViewportSize,
): Viewport {
  const x = Math.max(0, Math.min(of.width, middle.x - by.x / scale));
  const y = Math.max(0, Math.min(of.height, middle.y - by.y / scale));
  return { scale, middle: { x, y } };
}

/** Returns the SVG `viewBox`. */
export function toViewBox({ scale, middle }: Viewport, window: ViewportSize): string {
  const width = window.width / scale;
  const height = window.height / scale;
  return [middle.x - width / 2, middle.y - height / 2, width, height].map(formatNumber).join(' ');
}

function getCentre({ width, height }: ViewportSize): Viewport['middle'] {
  return { x: width / 2, y: height / 2 };
}

function formatNumber(number: number): string {
  return String(Math.round(number * 100) / 100);
}
