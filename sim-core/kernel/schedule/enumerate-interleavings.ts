/**
 * Enumeration of all interleavings of a tiny configuration, with one run for each. Nodes start
 * first, in name order. After that, the next action can be any message at the head of its link, any
 * armed timer or any fault.
 */
import { ACTION_CLASS, type Scheduler, type PendingEntry } from './scheduler.ts';

export interface EnumerationResult {
  /** Number of runs. */
  readonly orders: number;
  /** True if every interleaving was run. */
  readonly complete: boolean;
}

export interface InterleavingLimits {
  /** Selects entries that never happen in this search, such as a timeout. */
  readonly disabled: (entry: PendingEntry) => boolean;
  /**
   * Selects entries that happen eagerly, before any choice. An example is a reply whose only effect
   * is that its receiver sends the next request. Other nodes cannot observe when such a reply
   * arrives.
   */
  readonly eager?: (entry: PendingEntry) => boolean;
  /**
   * Selects entries that happen only when nothing else can, such as very long waits. Otherwise a
   * client that polls for a change would never terminate.
   */
  readonly whenIdle?: (entry: PendingEntry) => boolean;
  /** Maximum number of runs. */
  readonly maxRuns: number;
}

/**
 * Calls `runOnce` for every interleaving. `runOnce` must be deterministic apart from its scheduler.
 */
export function enumerateInterleavings(
  runOnce: (order: Scheduler) => void,
  limits: InterleavingLimits,
): EnumerationResult {
  /** The choices of the current run, each with the index taken and the number of options. */
  const path: { taken: number; of: number }[] = [];
  for (let orders = 0; ;) {
    if (orders === limits.maxRuns) return { orders, complete: false };
    runOnce(replayPath(path, limits));
    orders++;
    while (path.length > 0 && isExhausted(path[path.length - 1])) path.pop();
    const last = path[path.length - 1];
    if (!last) return { orders, complete: true };
    last.taken++;
  }
}

function isExhausted(choice: { taken: number; of: number } | undefined): boolean {
  return choice !== undefined && choice.taken + 1 === choice.of;
}

/** Replays the path's choices, then takes the first option at each point and extends the path. */
function replayPath(path: { taken: number; of: number }[], limits: InterleavingLimits): Scheduler {
  let depth = 0;
  return createScheduler((of) => {
    if (depth === path.length) path.push({ taken: 0, of });
    return path[depth++]?.taken ?? 0;
  }, limits);
}

const NONE = (): boolean => false;

/**
 * Creates a scheduler that delegates to `choose`, within these limits.
 * @param choose picks an index, given the number of options; null ends the run
 */
export function createScheduler(
  choose: (of: number) => number | null,
  { disabled, eager = NONE, whenIdle = NONE }: Omit<InterleavingLimits, 'maxRuns'>,
): Scheduler {
  return {
    next(pending) {
      const start = pending.findIndex((entry) => entry.class === ACTION_CLASS.start);
      if (start >= 0) return start;
      const first = pending.findIndex(eager);
      if (first >= 0) return first;
      const urgent: number[] = [];
      const idle: number[] = [];
      pending.forEach((entry, index) => {
        if (!disabled(entry)) (whenIdle(entry) ? idle : urgent).push(index);
      });
      const candidates = urgent.length > 0 ? urgent : idle;
      const choice = candidates.length === 0 ? null : choose(candidates.length);
      return choice === null ? null : (candidates[choice] ?? null);
    },
  };
}
