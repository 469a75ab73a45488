/** Descriptions of the durability claims. */
import type { ClaimInfo } from '../../../../../sim-core/checkers/claims/claim.ts';

const MANUAL = 'wrpme manual, Concurrency, Guarantees';

export const ACKNOWLEDGED_WRITE_LOST: ClaimInfo = {
  name: 'acknowledged-write-lost',
  kind: 'never',
  sentence: 'A write is acknowledged, and the store later loses it.',
  source: `${MANUAL}: once the server replies, the request has been fully carried on`,
};

export const REFUSED_WRITE_NEVER_APPEARS: ClaimInfo = {
  name: 'refused-write-never-appears',
  kind: 'always',
  sentence: 'A write that was rejected for lack of memory is never read.',
  source: `${MANUAL}: all requests are atomic`,
};

export const ANSWERED_IN_THE_END: ClaimInfo = {
  name: 'answered-in-the-end',
  kind: 'eventually',
  sentence: 'Every client later reads its entry and gets a reply.',
  source: 'guards against the other claims holding vacuously',
};
