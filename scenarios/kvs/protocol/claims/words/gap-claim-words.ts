/**
 * Descriptions of the claims about a missed root update (`setroot`), which `gap-claims.ts` checks.
 */
import type { ClaimInfo } from '../../../../../sim-core/checkers/claims/claim.ts';

export const WATCHER_NEVER_NOTIFIED: ClaimInfo = {
  name: 'watcher-never-told',
  kind: 'never',
  sentence: 'A key changes, but a client that watches it keeps the old value.',
  source: 'flux-core, kvs-watch.c: a watcher reads its key only if a setroot names it',
};

export const RANKS_CATCH_UP: ClaimInfo = {
  name: 'ranks-catch-up',
  kind: 'eventually',
  sentence: 'Every rank eventually has the latest version.',
  source: 'flux-core, KVS guide: each version is a complete snapshot',
};
