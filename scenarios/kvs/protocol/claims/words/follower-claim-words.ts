/** Descriptions of the claims about lagging ranks, which `follower-claims.ts` checks. */
import type { ClaimInfo } from '../../../../../sim-core/checkers/claims/claim.ts';

const GUIDE = 'flux-core, KVS guide: consistency';

export const READ_OLDER_THAN_ACKNOWLEDGED: ClaimInfo = {
  name: 'read-older-than-acknowledged',
  kind: 'never',
  sentence: 'A client reads an older value after a commit has been acknowledged.',
  source: GUIDE,
};

export const ACTED_BEFORE_THE_DATA: ClaimInfo = {
  name: 'acted-before-the-data',
  kind: 'never',
  sentence: 'A client is notified of a change, but acts on the old data.',
  source: GUIDE,
};

export const ENDS_WITH_THE_NEW: ClaimInfo = {
  name: 'ends-with-the-new',
  kind: 'eventually',
  sentence: 'A client that is notified of a change eventually has the new value.',
  source: `${GUIDE}: followers are eventually consistent`,
};

export const READS_WHEN_NOTIFIED: ClaimInfo = {
  name: 'looks-when-told',
  kind: 'eventually',
  sentence: 'A client that is notified of a change looks up the key and gets a value.',
  source: 'guards against the other claims holding vacuously',
};
