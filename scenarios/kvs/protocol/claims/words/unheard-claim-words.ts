/**
 * Descriptions of the claims about changes that a watcher misses, which `unheard-claims.ts` checks.
 */
import type { ClaimInfo } from '../../../../../sim-core/checkers/claims/claim.ts';

export const WATCH_FLAGS = ['WATCH', 'WATCH_UNIQ', 'WATCH_FULL'] as const;

/** One claim per flag, since the flags detect different changes. */
export const MISSED_BY_FLAG: readonly ClaimInfo[] = WATCH_FLAGS.map((flag) => ({
  name: `unheard-by-${flag.toLowerCase().replace('_', '-')}`,
  kind: 'never',
  sentence: `The value changes, but a watcher with ${flag} gets no notification or error.`,
  source: `flux_kvs_lookup(3): FLUX_KVS_${flag}`,
}));

export const VALUE_CHANGES: ClaimInfo = {
  name: 'value-changes',
  kind: 'eventually',
  sentence: 'The new value is in the KVS.',
  source: 'guards against the other claims holding vacuously',
};
