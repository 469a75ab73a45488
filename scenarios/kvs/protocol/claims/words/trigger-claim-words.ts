/** Descriptions of the claims about watched trigger keys, which `trigger-claims.ts` checks. */
import type { ClaimInfo } from '../../../../../sim-core/checkers/claims/claim.ts';

const PATTERN = 'Flux RFC 9, Centralize update triggers, L74–77';

export const STALE_PAIR: ClaimInfo = {
  name: 'stale-pair-of-triggers',
  kind: 'never',
  sentence: 'A client acts on two values that never existed at the same time.',
  source: `${PATTERN}: services SHOULD group the points to be watched`,
};

export const TRANSITION_MISSED: ClaimInfo = {
  name: 'transition-missed',
  kind: 'never',
  sentence: 'A value is written, but a watching client never sees it.',
  source: `${PATTERN}: services SHOULD retain the updates made by appending to values`,
};

export const KNOWS_IN_THE_END: ClaimInfo = {
  name: 'knows-in-the-end',
  kind: 'eventually',
  sentence: 'A watching client ends up with the latest values.',
  source: 'flux_kvs_lookup(3): a watch responds to every change of its key',
};
