/** A figure's window: the story's time range, with as much context as fits and a margin. */
import type { TimeView } from '../axis/view.ts';
import type { TimedArrow } from './arrows.ts';

/** Maximum number of arrows to show before and after the story. */
const CONTEXT = { before: 10, after: 6 } as const;
/** The margin on each side, as a fraction of the duration. */
const MARGIN = 0.04;

/**
 * Extends the story by whole exchanges: one before it, one after it, and then more before it.
 * @param fits true if a range leaves its arrows enough room
 */
export function addContext(
  story: TimeView,
  arrows: readonly TimedArrow[],
  fits: (range: TimeView) => boolean,
): TimeView {
  const [start, ...earlierStarts] = arrows
    .filter(({ from }) => from < story.from)
    .slice(-CONTEXT.before)
    .filter(({ startsExchange }) => startsExchange)
    .map(({ from }) => ({ from }))
    .reverse();
  let range = story;
  for (const side of [start, findExchangeEnd(story, arrows), ...earlierStarts]) {
    if (side && fits({ ...range, ...side })) range = { ...range, ...side };
  }
  return range;
}

/** Adds a margin of time on each side, in which no other exchange ends or starts. */
export function addMargin(range: TimeView, arrows: readonly TimedArrow[], ends: number): TimeView {
  const margin = Math.max(1, Math.round((range.until - range.from) * MARGIN));
  const arrivals = arrows.map(({ until }) => until).filter((at) => at < range.from);
  const next = arrows.find(({ from }) => from > range.until)?.from ?? ends;
  return {
    from: Math.min(range.from, Math.max(0, Math.ceil(range.from - margin), ...arrivals)),
    until: Math.min(ends, range.until + margin, Math.max(range.until, Math.ceil(next) - 1)),
  };
}

/** Returns the first time after the story at which no arrow is in flight, if that is soon. */
function findExchangeEnd(story: TimeView, arrows: readonly TimedArrow[]): { until: number } | null {
  const later = arrows.filter(({ until }) => until > story.until);
  const next = later.findIndex(({ startsExchange }, i) => i > 0 && startsExchange);
  const exchange = next < 0 ? later : later.slice(0, next);
  if (exchange.length === 0 || exchange.length > CONTEXT.after) return null;
  return { until: Math.max(...exchange.map(({ until }) => until)) };
}
