/** Viewport of a drawing: its scale and its centre point. */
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

/** Fits the whole drawing, at a scale of at most 1. */
export function fitAll(drawing: ViewportSize, window: ViewportSize): Viewport {
  const scale = Math.min(1, window.width / drawing.width, window.height / drawing.height);
  return { scale, middle: getCentre(drawing) };
}

/** Smallest scale at which text is readable. */
export const READABLE_SCALE = 0.86;

/** Fits the whole drawing if it stays readable. Otherwise shows the area around a point. */
export function fitReadable(
  drawing: ViewportSize,
  window: ViewportSize,
  point: Viewport['middle'],
): Viewport {
  const whole = fitAll(drawing, window);
  return whole.scale >= READABLE_SCALE
    ? whole
    : { scale: READABLE_SCALE, middle: clampCentre(point, drawing, window) };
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
  const [width, height] = [window.width / scale, window.height / scale];
  return [middle.x - width / 2, middle.y - height / 2, width, height].map(formatNumber).join(' ');
}

/** Clamps the centre to minimize empty space at the edges. */
function clampCentre(
  point: Viewport['middle'],
  drawing: ViewportSize,
  window: ViewportSize,
): Viewport['middle'] {
  const along = (at: number, of: number, room: number) => {
    const half = room / READABLE_SCALE / 2;
    return of <= 2 * half ? of / 2 : Math.max(half, Math.min(of - half, at));
  };
  return {
    x: along(point.x, drawing.width, window.width),
    y: along(point.y, drawing.height, window.height),
  };
}

function getCentre({ width, height }: ViewportSize): Viewport['middle'] {
  return { x: width / 2, y: height / 2 };
}

function formatNumber(number: number): string {
  return String(Math.round(number * 100) / 100);
}
