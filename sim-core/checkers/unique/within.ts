/** Binary search for the time window that contains a moment. */

/** An open interval. */
export interface TimeWindow {
  readonly from: number;
  readonly until: number;
}

/** @param stretches disjoint windows in ascending order */
export function windowAt<S extends TimeWindow>(stretches: readonly S[], at: number): S | null {
  let [low, high] = [0, stretches.length];
  while (low < high) {
    const middle = (low + high) >> 1;
    if ((stretches[middle]?.from ?? 0) < at) low = middle + 1;
    else high = middle;
  }
  const stretch = stretches[low - 1];
  return stretch && at < stretch.until ? stretch : null;
}
