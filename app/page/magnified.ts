/**
 * The page's zoom factor. Canvases must render at this scale, or the browser would enlarge their
 * pixels.
 */
import { useSyncExternalStore } from 'react';

let times = 1;
const told = new Set<() => void>();

export function magnify(by: number): void {
  times = by;
  for (const callback of told) callback();
}

export function useMagnified(): number {
  return useSyncExternalStore(
    (changed) => {
      told.add(changed);
      return () => told.delete(changed);
    },
    () => times,
  );
}
