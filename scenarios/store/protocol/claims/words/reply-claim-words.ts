/** Descriptions of the claims about lost replies. The checks are in `reply-claims.ts`. */
import type { ClaimInfo } from '../../../../../sim-core/checkers/claims/claim.ts';

const MANUAL = 'wrpme manual, Concurrency';

export const REJECTED_BY_OWN_PUT: ClaimInfo = {
  name: 'told-exists-by-own-put',
  kind: 'never',
  sentence: 'A client’s put is rejected because of its own earlier put.',
  source: `${MANUAL}: put fails if the entry already exists`,
};

export const CLIENT_KNOWS_IN_THE_END: ClaimInfo = {
  name: 'client-knows-in-the-end',
  kind: 'always',
  sentence: 'A client’s conclusion about who owns the entry is correct.',
  source: `${MANUAL}, L122: the problem is operating without realizing that there was a conflict`,
};

export const RETRY_UNDOES_ANOTHER: ClaimInfo = {
  name: 'retry-undoes-another',
  kind: 'never',
  sentence: 'A call that was already executed is retried and undoes a later write.',
  source: 'Helland, Idempotence Is Not a Medical Condition (2012)',
};

export const NO_REPLY_IS_NO_FAILURE: ClaimInfo = {
  name: 'no-reply-never-counted-as-failed',
  kind: 'always',
  sentence: 'A call that ends without a reply counts as neither succeeded nor failed.',
  source: 'Jepsen: an operation that ends as *info* may or may not have taken place',
};

export const EVERYBODY_IS_ANSWERED: ClaimInfo = {
  name: 'everybody-is-answered',
  kind: 'eventually',
  sentence: 'Every client eventually gets a reply, even if it has to retry.',
  source: 'guards against the other claims holding vacuously',
};
