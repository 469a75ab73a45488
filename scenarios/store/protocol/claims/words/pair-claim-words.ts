/** Descriptions of the claims about two related entries. The checks are in `pair-claims.ts`. */
import type { ClaimInfo } from '../../../../../sim-core/checkers/claims/claim.ts';
import type { MeasureInfo } from '../../../../../sim-core/checkers/claims/measure.ts';

const MANUAL = 'wrpme manual, Concurrency, Updating multiple entries at a time';

export const TORN_PAIR_ACCEPTED: ClaimInfo = {
  name: 'torn-pair-accepted',
  kind: 'never',
  sentence: 'A client accepts two halves as a pair, although they were never written together.',
  source: `${MANUAL}: if client B makes the query too early, it does not match`,
  conflict: { is: 'silent', when: 'violated' },
};

export const MISMATCH_NOTICED: ClaimInfo = {
  name: 'mismatch-noticed',
  kind: 'eventually',
  sentence: 'A client detects that the values it read may not match, and reads again.',
  source: `${MANUAL}: is it a problem for client B? It may try again later`,
  conflict: { is: 'noticed', when: 'holds' },
};

export const READER_GETS_A_PAIR: ClaimInfo = {
  name: 'reader-gets-a-pair',
  kind: 'eventually',
  sentence: 'Every reader eventually accepts a pair, whether or not it matches.',
  source: 'guards against the other claims holding vacuously',
};

export const READINGS: MeasureInfo = {
  name: 'readings',
  title: 'Reads of the pair',
  unit: 'reading',
};
