/**
 * The page's zoom factor. Canvases must render at this scale, or the browser would enlarge their
 * pixels.
 */
import { useSyncExternalStore } from 'react';

let factor = 1;
const listeners = new Set<() => void>();

export function magnify(by: number): void {
  factor = by;
  for (const callback of listeners) callback();
}

export function useMagnified(): number {
  return useSyncExternalStore(
    (changed) => {
      listeners.add(changed);
      return () => listeners.delete(changed);
    },
    () => factor,
  );
}

/** Returns the style that magnifies a menu, which opens outside the magnified content. */
export function useMagnifiedStyle() {
  const zoom = useMagnified();
  return { zoom, '--zoom': zoom } as const;
}

interface Point {
  readonly x: number;
  readonly y: number;
}

/** Converts a distance on the screen to the CSS pixels of magnified content. */
export function unmagnify(distance: number): number {
  return distance / factor;
}

/** Converts a point of the window, such as the pointer's, to an element's own coordinates. */
export function toLocalPoint(element: Element | null, { x, y }: Point): Point {
  const { left = 0, top = 0 } = element?.getBoundingClientRect() ?? {};
  return { x: unmagnify(x - left), y: unmagnify(y - top) };
}

export function toClientPoint(element: Element | null, { x, y }: Point): Point {
  const { left = 0, top = 0 } = element?.getBoundingClientRect() ?? {};
  return { x: left + x * factor, y: top + y * factor };
}
