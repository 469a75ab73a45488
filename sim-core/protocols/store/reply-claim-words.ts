/** The words of the claims about calls whose answer never came; judged in `reply-claims.ts`. */
import type { ClaimWords } from '../../checkers/claim.ts';

const MANUAL = 'wrpme manual, Concurrency';

export const TOLD_EXISTS_BY_OWN_PUT: ClaimWords = {
  name: 'told-exists-by-own-put',
  kind: 'never',
  sentence: 'A client’s put is refused because of its own earlier put.',
  source: `${MANUAL}: put fails if the entry already exists`,
};

export const CLIENT_KNOWS_IN_THE_END: ClaimWords = {
  name: 'client-knows-in-the-end',
  kind: 'always',
  sentence: 'When a client concludes whose entry it is, it is right.',
  source: `${MANUAL}, L122: the problem is operating without realizing that there was a conflict`,
};

export const RETRY_UNDOES_ANOTHER: ClaimWords = {
  name: 'retry-undoes-another',
  kind: 'never',
  sentence: 'A call that had been carried out is sent again, and undoes a later write.',
  source: 'Helland, Idempotence Is Not a Medical Condition (2012)',
};

export const NO_REPLY_IS_NO_FAILURE: ClaimWords = {
  name: 'no-reply-never-counted-as-failed',
  kind: 'always',
  sentence: 'A call that ends without an answer counts neither as done nor as failed.',
  source: 'Jepsen: an operation that ends as *info* may or may not have taken place',
};

export const EVERYBODY_HEARS: ClaimWords = {
  name: 'everybody-is-answered',
  kind: 'eventually',
  sentence: 'Every client is answered in the end, even if it has to ask several times.',
  source: 'ensures that the other claims do not hold vacuously',
};
