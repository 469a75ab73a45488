/** The words of the claims about two entries that belong together; judged in `pair-claims.ts`. */
import type { ClaimWords } from '../../checkers/claim.ts';
import type { MeasureWords } from '../../checkers/measure.ts';

const MANUAL = 'wrpme manual, Concurrency, Updating multiple entries at a time';

export const TORN_PAIR_ACCEPTED: ClaimWords = {
  name: 'torn-pair-accepted',
  kind: 'never',
  sentence: 'A client takes two halves for a pair, although they were never written together.',
  source: `${MANUAL}: if client B makes the query too early, it does not match`,
  conflict: { is: 'silent', when: 'violated' },
};

export const MISMATCH_NOTICED: ClaimWords = {
  name: 'mismatch-noticed',
  kind: 'eventually',
  sentence: 'A client sees that what it read may not be a pair, and reads again.',
  source: `${MANUAL}: is it a problem for client B? It may try again later`,
  conflict: { is: 'noticed', when: 'holds' },
};

export const READER_GETS_A_PAIR: ClaimWords = {
  name: 'reader-gets-a-pair',
  kind: 'eventually',
  sentence: 'Every reader has a pair in the end, a right one or a wrong one.',
  source: 'ensures that the other claims do not hold vacuously',
};

export const READINGS: MeasureWords = {
  name: 'readings',
  title: 'How often the pair was read',
  unit: 'reading',
};
