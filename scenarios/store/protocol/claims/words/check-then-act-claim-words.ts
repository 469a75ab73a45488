/** Descriptions of the check-then-act claims. The checks are in `check-then-act-claims.ts`. */
import type { ClaimInfo } from '../../../../../sim-core/checkers/claims/claim.ts';

const MANUAL = 'wrpme manual, Concurrency';

export const FOOLED: ClaimInfo = {
  name: 'fooled',
  kind: 'never',
  sentence: 'A compare_and_swap succeeds, although the entry has changed and changed back.',
  source:
    'Michael and Scott, Simple, Fast, and Practical … Queue Algorithms (1996): the ABA problem',
  conflict: { is: 'silent', when: 'violated' },
};

export const BOOKED_TWICE: ClaimInfo = {
  name: 'booked-twice',
  kind: 'never',
  sentence: 'Two clients both get a confirmation for the seat.',
  source: `${MANUAL}, L121: a reservation system has requirements of its own`,
  conflict: { is: 'silent', when: 'violated' },
};

export const REFUSED_BY_OWN_BOOKING: ClaimInfo = {
  name: 'refused-by-own-booking',
  kind: 'never',
  sentence: 'A client’s booking is rejected because of its own earlier booking.',
  source: `${MANUAL}: put fails if the entry already exists`,
};
