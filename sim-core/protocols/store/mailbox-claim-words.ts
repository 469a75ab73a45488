/** The words of the claims about an entry that is a mailbox; judged in `mailbox-claims.ts`. */
import type { ClaimWords } from '../../checkers/claim.ts';

export const LETTER_LOST: ClaimWords = {
  name: 'letter-lost',
  kind: 'never',
  sentence: 'A letter that was posted is neither in the mailbox nor with its owner.',
  source: 'wrpme manual, Concurrency, L88: get_update atomically gets the previous value',
  conflict: { is: 'silent', when: 'violated' },
};

export const EVERY_LETTER_IS_POSTED: ClaimWords = {
  name: 'every-letter-is-posted',
  kind: 'eventually',
  sentence: 'Every writer is told that its letter is in the mailbox.',
  source: 'ensures that the other claims do not hold vacuously',
};
