/** The words of the claims about answers that cross: `order-claims.ts`. */
import type { ClaimWords } from '../../checkers/claim.ts';

const CROSSING = 'flux-core, kvs-watch.c: lookups can be answered out of order';

export const OLDER_AFTER_NEWER: ClaimWords = {
  name: 'older-after-newer',
  kind: 'never',
  sentence: 'A client knows a newer value, and then takes an older one to be true.',
  source: CROSSING,
};

export const LEARNS_THE_LAST: ClaimWords = {
  name: 'learns-the-last',
  kind: 'eventually',
  sentence: 'A client that looks after every change ends up with the last value.',
  source: CROSSING,
};

export const IS_ANSWERED: ClaimWords = {
  name: 'is-answered',
  kind: 'eventually',
  sentence: 'A client that looks finds something.',
  source: 'guards against the other claims holding vacuously',
};
