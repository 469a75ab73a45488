/** The words of the claims about changes that a watcher does not hear of: `unheard-claims.ts`. */
import type { ClaimWords } from '../../checkers/claim.ts';

export const WATCH_FLAGS = ['WATCH', 'WATCH_UNIQ', 'WATCH_FULL'] as const;

/** One for each flag: they differ in what they hear. */
export const UNHEARD: readonly ClaimWords[] = WATCH_FLAGS.map((flag) => ({
  name: `unheard-by-${flag.toLowerCase().replace('_', '-')}`,
  kind: 'never',
  sentence: `The value changes, and a watcher with ${flag} is told nothing, not even an error.`,
  source: `flux_kvs_lookup(3): FLUX_KVS_${flag}`,
}));

export const VALUE_CHANGES: ClaimWords = {
  name: 'value-changes',
  kind: 'eventually',
  sentence: 'The new value is in the KVS.',
  source: 'guards against the other claims holding vacuously',
};
