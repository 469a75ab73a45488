/** Binary search for the time window that contains a moment. */
import { bisect } from '../../base/lists.ts';

/** An open interval. */
export interface TimeWindow {
  readonly from: number;
  readonly until: number;
}

/** @param windows disjoint windows in ascending order */
export function findWindow<S extends TimeWindow>(windows: readonly S[], at: number): S | null {
  const candidate = windows[bisect(windows.length, (index) => windows[index]!.from < at) - 1];
  return candidate && at < candidate.until ? candidate : null;
}
