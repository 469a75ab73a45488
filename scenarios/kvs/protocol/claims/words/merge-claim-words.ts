/** Descriptions of the claims about merged commits, which `merge-claims.ts` checks. */
import type { ClaimInfo } from '../../../../../sim-core/checkers/claims/claim.ts';

export const NUMBER_GIVEN_TWICE: ClaimInfo = {
  name: 'number-given-twice',
  kind: 'never',
  sentence: 'Two clients get the same version for different commits.',
  source:
    'flux-kvs(1): commits may be merged, and then the version increases by one for all of them',
  conflict: { is: 'silent', when: 'violated' },
};

export const VALID_COMMIT_REJECTED: ClaimInfo = {
  name: 'refused-for-another',
  kind: 'never',
  sentence: 'A valid commit is rejected.',
  source: 'flux-core, kvstxn.c: transactions that cannot be merged are applied one by one',
};

export const BAD_COMMIT_REJECTED: ClaimInfo = {
  name: 'bad-commit-refused',
  kind: 'eventually',
  sentence: 'A client that sends an invalid commit gets an error.',
  source: 'flux-core, kvstxn.c: EISDIR for an append to a directory',
};
