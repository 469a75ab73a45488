/** Binary search for the time window that contains a moment. */

/** An open interval. */
export interface TimeWindow {
  readonly from: number;
  readonly until: number;
}

/** @param windows disjoint windows in ascending order */
export function findWindow<S extends TimeWindow>(windows: readonly S[], at: number): S | null {
  let [low, high] = [0, windows.length];
  while (low < high) {
    const middle = (low + high) >> 1;
    if ((windows[middle]?.from ?? 0) < at) low = middle + 1;
    else high = middle;
  }
  const candidate = windows[low - 1];
  return candidate && at < candidate.until ? candidate : null;
}
