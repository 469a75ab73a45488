/** Descriptions of the claims about reordered responses, which `order-claims.ts` checks. */
import type { ClaimWords } from '../../checkers/claim.ts';

const CROSSING = 'flux-core, kvs-watch.c: lookup responses can arrive out of order';

export const OLDER_AFTER_NEWER: ClaimWords = {
  name: 'older-after-newer',
  kind: 'never',
  sentence: 'A client sees a newer value and then accepts an older one.',
  source: CROSSING,
};

export const LEARNS_THE_LAST: ClaimWords = {
  name: 'learns-the-last',
  kind: 'eventually',
  sentence: 'A client that reads after every change ends up with the latest value.',
  source: CROSSING,
};

export const IS_ANSWERED: ClaimWords = {
  name: 'is-answered',
  kind: 'eventually',
  sentence: 'A client’s lookup returns a value.',
  source: 'guards against the other claims holding vacuously',
};
