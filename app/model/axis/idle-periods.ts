/**
 * Idle period detection. Finds gaps between events that would dwarf everything else. Without
 * breaks, a client that waits a minute for a reply lost in a partition would make the rest of the
 * run unreadable.
 */
import type { Times } from '../../../sim-core/trace/columns.ts';
import type { Break } from './axis.ts';

/** Idle periods become breaks only if they total more than this multiple of the non-idle time. */
const MIN_IDLE_RATIO = 12;
/** Maximum number of breaks in a run. A break should be the exception. */
const MAX_BREAKS = 6;

export interface IdlePeriods {
  /** Idle periods in time order. */
  readonly quiet: readonly Break[];
  /** Smallest gap between consecutive events. */
  readonly minGap: number;
}

/** @param times event times, in order */
export function findIdlePeriods(times: Times, ends: number): IdlePeriods {
  const { longest, count, minGap } = findGaps(times, ends);
  let idle = 0;
  let busy = times.at(-1) ?? 0;
  for (let taken = 0; taken < MAX_BREAKS && taken < count / 3; taken++) {
    const gap = longest[taken];
    if (!gap || busy === 0) break;
    idle += duration(gap);
    busy -= duration(gap);
    const next = longest[taken + 1];
    const standsOut = !next || duration(gap) > 4 * duration(next);
    if (standsOut && busy > 0 && idle > MIN_IDLE_RATIO * busy) {
      return { minGap, quiet: longest.slice(0, taken + 1).sort((a, b) => a.from - b.from) };
    }
  }
  return { minGap, quiet: [] };
}

interface Gaps {
  /** The longest gaps, longest first and then earliest first. Holds at most `MAX_BREAKS` + 1. */
  readonly longest: readonly Break[];
  readonly count: number;
  readonly minGap: number;
}

/** Collects the non-zero gaps between consecutive events. */
function findGaps(times: Times, ends: number): Gaps {
  const longest: Break[] = [];
  let minGap = ends;
  let count = 0;
  let from = 0;
  for (const until of times) {
    if (until <= from) continue;
    count++;
    const length = until - from;
    if (length < minGap) minGap = length;
    const last = longest[MAX_BREAKS];
    if (!last || length > duration(last)) insert(longest, { from, until });
    from = until;
  }
  return { longest, count, minGap };
}

function insert(longest: Break[], gap: Break): void {
  let index = Math.min(longest.length, MAX_BREAKS);
  while (index > 0 && duration(longest[index - 1] ?? gap) < duration(gap)) index--;
  longest.splice(index, 0, gap);
  longest.length = Math.min(longest.length, MAX_BREAKS + 1);
}

function duration({ from, until }: Break): number {
  return until - from;
}
