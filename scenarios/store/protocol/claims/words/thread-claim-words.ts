/** Descriptions of the claims about threads that share a handle. */
import type { ClaimInfo } from '../../../../../sim-core/checkers/claims/claim.ts';

const MANUAL = 'wrpme manual, Concurrency';

export const INCREMENT_LOST: ClaimInfo = {
  name: 'increment-lost',
  kind: 'never',
  sentence: 'Two threads increment the same number. Both succeed, but the counter goes up by one.',
  source: `${MANUAL}, L122: the problem is operating without realizing that there was a conflict`,
  conflict: { is: 'silent', when: 'violated' },
};

export const EVERY_THREAD_ADDS_ONE: ClaimInfo = {
  name: 'every-thread-adds-one',
  kind: 'eventually',
  sentence: 'Every thread of every process has an increment acknowledged.',
  source: 'guards against the other claims holding vacuously',
};
