/** Descriptions of the claims about a mailbox entry. The checks are in `mailbox-claims.ts`. */
import type { ClaimInfo } from '../../../../../sim-core/checkers/claims/claim.ts';

export const LETTER_LOST: ClaimInfo = {
  name: 'letter-lost',
  kind: 'never',
  sentence: 'A letter that was posted is neither in the mailbox nor with its owner.',
  source: 'wrpme manual, Concurrency, L88: get_update atomically gets the previous value',
  conflict: { is: 'silent', when: 'violated' },
};

export const EVERY_LETTER_IS_POSTED: ClaimInfo = {
  name: 'every-letter-is-posted',
  kind: 'eventually',
  sentence: 'Every sender gets confirmation that its letter is in the mailbox.',
  source: 'guards against the other claims holding vacuously',
};
