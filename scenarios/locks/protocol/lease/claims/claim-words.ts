/** Descriptions of the lease claims, which `claims.ts` checks. */
import type { ClaimInfo } from '../../../../../sim-core/checkers/claims/claim.ts';

const REDIS = 'Redis documentation: Distributed Locks with Redis';

export const DEAD_OWNER_BLOCKS: ClaimInfo = {
  name: 'dead-owner-blocks',
  kind: 'never',
  sentence: 'A process waits for a lock whose owner has crashed.',
  source: REDIS,
};

export const OLDER_TOKEN_AFTER_NEWER: ClaimInfo = {
  name: 'older-token-after-newer',
  kind: 'never',
  sentence: 'A process writes after a later lock holder has written.',
  source: `${REDIS}: “your code should verify the lock is still valid”`,
};

export const UPDATE_LOST: ClaimInfo = {
  name: 'update-lost',
  kind: 'never',
  conflict: { is: 'silent', when: 'violated' },
  sentence: 'A process overwrites an update that it has not read.',
  source: REDIS,
};

export const TOKEN_GROWS: ClaimInfo = {
  name: 'token-grows',
  kind: 'always',
  sentence: 'A process that gets the lock later has a higher fencing token.',
  source: REDIS,
};

export const AN_UPDATE_IS_WRITTEN: ClaimInfo = {
  name: 'an-update-is-written',
  kind: 'eventually',
  sentence: 'A process gets the lock, and its update is written.',
  source: REDIS,
};
