/** Descriptions of the claims about an entry used as a lock. The checks are in `lock-claims.ts`. */
import type { ClaimInfo } from '../../../../../sim-core/checkers/claims/claim.ts';

const MANUAL =
  'wrpme manual, Concurrency, L123: to synchronize clients, put fails if the entry exists';

export const TWO_HOLDERS: ClaimInfo = {
  name: 'two-holders',
  kind: 'never',
  sentence: 'Two clients act as the lock holder at the same time.',
  source: MANUAL,
};

export const REMOVED_ANOTHERS_LOCK: ClaimInfo = {
  name: 'removed-anothers-lock',
  kind: 'never',
  sentence: 'A client tries to release its lock and removes another client’s.',
  source: MANUAL,
};

export const LOCK_NEVER_FREE: ClaimInfo = {
  name: 'lock-never-free',
  kind: 'never',
  sentence: 'At the end a client is still waiting for the lock, and no running client holds it.',
  source: 'Gray and Cheriton, Leases (1989): what a failed client holds',
};

export const REFUSED_BY_OWN_PUT: ClaimInfo = {
  name: 'refused-by-own-put',
  kind: 'never',
  sentence: 'A client is denied the lock because it already holds it without knowing.',
  source: MANUAL,
};
