/** The words of the claims about an announcement. They are judged in `maintenance-claims.ts`. */
import type { ClaimWords } from '../../checkers/claim.ts';
import type { MeasureWords } from '../../checkers/measure.ts';

const GUIDELINE = 'Flux RFC 9, General Guidelines';

export const TOLD_THAT_AND_NOT_WHAT: ClaimWords = {
  name: 'told-that-and-not-what',
  kind: 'never',
  sentence: 'A worker is told that something changed, and has to ask what.',
  source: `${GUIDELINE}, L65: for global notifications, prefer events`,
};

export const LATE_JOINER_NEVER_KNOWS: ClaimWords = {
  name: 'late-joiner-never-knows',
  kind: 'never',
  sentence: 'A worker that comes after an announcement is never told of it.',
  source: `${GUIDELINE}, L67–68: for data which should be persisted, prefer to write to the KVS`,
};

export const EARLY_BIRD_NEVER_KNOWS: ClaimWords = {
  name: 'early-bird-never-knows',
  kind: 'never',
  sentence: 'A worker that was there before an announcement is never told of it.',
  source: 'flux_kvs_lookup(3): a watch on a key that does not exist ends with ENOENT',
};

export const EVERYBODY_KNOWS: ClaimWords = {
  name: 'everybody-knows',
  kind: 'eventually',
  sentence: 'All who have to know of the announcement know of it.',
  source: `${GUIDELINE}, L65: for global notifications, prefer events`,
};

export const IT_IS_ANNOUNCED: ClaimWords = {
  name: 'it-is-announced',
  kind: 'eventually',
  sentence: 'The announcement is made, and its maker is told so.',
  source: 'guards against the other claims holding vacuously',
};

export const MESSAGES: MeasureWords = {
  name: 'messages',
  title: 'Messages',
  unit: 'message',
};

export const UNTIL_THE_LAST_KNEW: MeasureWords = {
  name: 'until-the-last-knew',
  title: 'Until the last one knew',
  unit: 'µs',
};
