/**
 * How many times larger than usual the page is drawn. What is on a canvas has to know: the browser
 * enlarges the element, and its pixels would be seen.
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
