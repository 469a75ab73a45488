/**
 * Tracking of commits that are lost when the leader (rank 0) crashes, for claims about a key's
 * latest value.
 */
import type { Json } from '../../../../sim-core/base/json.ts';
import { serializeState } from '../../../../sim-core/checkers/claims/monitor-state.ts';
import { readFact } from '../../../../sim-core/checkers/claims/stated.ts';
import type { TraceEvent } from '../../../../sim-core/trace/event.ts';

/** Events that the tracker observes. */
export const WRITE_EVENTS = ['committed', 'crash'] as const;

export interface LostWrites {
  readonly see: (event: TraceEvent) => void;
  /** Returns a key whose last commit was lost, or null if there is none. */
  readonly key: () => string | null;
  readonly state: () => Json;
}

/**
 * Tracks lost writes. A crash of rank 0 loses everything since the last checkpoint. No lesson
 * commits with `SYNC`, so that means all commits.
 */
export function trackLostWrites(keys: readonly string[]): LostWrites {
  const written = new Set<string>();
  const lost = new Set<string>();
  return {
    see(event) {
      const committed = readFact(event, 'committed');
      if (committed) {
        for (const key of keys.filter((candidate) => isWithin(candidate, committed.key))) {
          written.add(key);
          lost.delete(key);
        }
      }
      if (event.kind !== 'crash' || event.node !== 'rank0') return;
      for (const key of written) lost.add(key);
      written.clear();
    },
    state: () => serializeState([written, lost]),
    key: () => keys.find((key) => lost.has(key)) ?? null,
  };
}

/** True if the commit changes the key, directly or through one of its directories. */
function isWithin(key: string, committed: string): boolean {
  return `${key}.`.startsWith(`${committed}.`);
}

export function describeLostWrite(key: string): string {
  return `Rank 0 crashed and lost the write to ${key}.`;
}
