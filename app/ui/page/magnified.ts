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
