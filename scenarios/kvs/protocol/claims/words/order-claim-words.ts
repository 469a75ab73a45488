/** Descriptions of the claims about reordered responses, which `order-claims.ts` checks. */
import type { ClaimInfo } from '../../../../../sim-core/checkers/claims/claim.ts';

const ORDERING_NOTE = 'flux-core, kvs-watch.c: lookup responses can arrive out of order';

export const OLDER_AFTER_NEWER: ClaimInfo = {
  name: 'older-after-newer',
  kind: 'never',
  sentence: 'A client sees a newer value and then accepts an older one.',
  source: ORDERING_NOTE,
};

export const LEARNS_THE_LAST: ClaimInfo = {
  name: 'learns-the-last',
  kind: 'eventually',
  sentence: 'A client that reads after every change ends up with the latest value.',
  source: ORDERING_NOTE,
};

export const IS_ANSWERED: ClaimInfo = {
  name: 'is-answered',
  kind: 'eventually',
  sentence: 'A client’s lookup returns a value.',
  source: 'guards against the other claims holding vacuously',
};
