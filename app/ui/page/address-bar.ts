/**
 * Rate limiting for URL updates. Safari throws on the 101st change in ten seconds. Chromium and
 * Firefox silently ignore changes after the 200th. A held key would reach these limits in a few
 * seconds.
 */
import { onReset } from './state.ts';
import { createTabValue } from './tab-storage.ts';

export type HistoryMode = 'push' | 'replace';

/**
 * 'too soon' means that our rate limit applied. 'refused' means that the browser rejected the
 * write.
 */
export type WriteOutcome = 'written' | 'too soon' | 'refused';

export function writeHash(mode: HistoryMode, hash: string): WriteOutcome {
  const now = performance.now();
  writeTimes = writeTimes.filter((at) => now - at < WINDOW);
  if (!canWrite(writeTimes, now)) return 'too soon';
  writeTimes.push(now);
  try {
    if (mode === 'push') history.pushState(getInheritedState(), '', hash);
    else history.replaceState(history.state, '', hash);
  } catch (thrown) {
    if (!(thrown instanceof DOMException)) throw thrown;
  }
  return location.hash === hash ? 'written' : 'refused';
}

/** Stores data with the current history entry, for a reload or Back. The browser may refuse. */
export function storeInEntry(state: object | null): void {
  try {
    history.replaceState(state, '');
  } catch (thrown) {
    if (!(thrown instanceof DOMException)) throw thrown;
  }
}

/** Chromium drops an entry's data if the page writes the URL while a reload is under way. */
export function keepEntryOverReload(): void {
  const kept = createTabValue('lightcone.entry');
  const [navigation] = performance.getEntriesByType('navigation') as PerformanceNavigationTiming[];
  if (navigation?.type === 'reload' && history.state === null) {
    storeInEntry(JSON.parse(kept.get() ?? 'null'));
  }
  addEventListener('pagehide', () => kept.set(history.state && JSON.stringify(history.state)));
}

/** A new entry has the same draft in the playground's editor, and none of the other data. */
function getInheritedState(): object | null {
  const draft: unknown = history.state?.draft;
  return draft === undefined ? null : { draft };
}

/** Length of the rate-limit window, in milliseconds. */
const WINDOW = 10_000;
/** Number of writes per window that are not delayed. */
const BURST = 60;
/**
 * Minimum interval in milliseconds between further writes. The total stays below 100 per window.
 */
export const MIN_WRITE_INTERVAL = 300;

let writeTimes: number[] = [];
onReset(() => (writeTimes = []));

/** @param times the times of the writes in the last ten seconds, oldest first */
export function canWrite(times: readonly number[], now: number): boolean {
  return times.length < BURST || now - (times.at(-1) ?? 0) >= MIN_WRITE_INTERVAL;
}
