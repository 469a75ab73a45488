/** Descriptions of the claims about an announcement, which `maintenance-claims.ts` checks. */
import type { ClaimInfo } from '../../../../../sim-core/checkers/claims/claim.ts';
import type { MeasureInfo } from '../../../../../sim-core/checkers/claims/measure.ts';

const GUIDELINE = 'Flux RFC 9, General Guidelines';

export const NOTIFIED_WITHOUT_VALUE: ClaimInfo = {
  name: 'told-that-and-not-what',
  kind: 'never',
  sentence: 'A worker is notified of a change, but has to fetch the new value.',
  source: `${GUIDELINE}, L65: for global notifications, prefer events`,
};

export const LATE_JOINER_NEVER_KNOWS: ClaimInfo = {
  name: 'late-joiner-never-knows',
  kind: 'never',
  sentence: 'A worker that joins after an announcement never learns of it.',
  source: `${GUIDELINE}, L67–68: for data which should be persisted, prefer to write to the KVS`,
};

export const EARLY_BIRD_NEVER_KNOWS: ClaimInfo = {
  name: 'early-bird-never-knows',
  kind: 'never',
  sentence: 'A worker that joined before an announcement never learns of it.',
  source: 'flux_kvs_lookup(3): a watch on a key that does not exist ends with ENOENT',
};

export const EVERYBODY_KNOWS: ClaimInfo = {
  name: 'everybody-knows',
  kind: 'eventually',
  sentence: 'Every recipient learns of the announcement.',
  source: `${GUIDELINE}, L65: for global notifications, prefer events`,
};

export const IT_IS_ANNOUNCED: ClaimInfo = {
  name: 'it-is-announced',
  kind: 'eventually',
  sentence: 'The announcement is made and acknowledged.',
  source: 'guards against the other claims holding vacuously',
};

export const MESSAGES: MeasureInfo = {
  name: 'messages',
  title: 'Messages',
  unit: 'message',
};

export const PROPAGATION_TIME: MeasureInfo = {
  name: 'until-the-last-knew',
  title: 'Time until the last rank knew',
  unit: 'µs',
};
