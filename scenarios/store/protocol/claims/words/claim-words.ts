/**
 * Descriptions of the claims about an entry store and its clients, as shown in the catalogue. The
 * checks are in `claims.ts` and `update-claims.ts`.
 */
import type { ClaimInfo } from '../../../../../sim-core/checkers/claims/claim.ts';
import type { MeasureInfo } from '../../../../../sim-core/checkers/claims/measure.ts';

const MANUAL = 'wrpme manual, Concurrency';

export const STORE_IS_LINEARIZABLE: ClaimInfo = {
  name: 'store-is-linearizable',
  kind: 'always',
  sentence: 'Some sequential order of all calls explains every reply.',
  source: `${MANUAL}, Guarantees: requests are atomic, consistent and isolated`,
};

export const EXACTLY_ONCE: ClaimInfo = {
  name: 'exactly-once',
  kind: 'always',
  sentence: 'Each call is executed exactly once. None is lost and none is repeated.',
  source: 'Birrell and Nelson, Implementing Remote Procedure Calls (1984), section 1.2',
};

export const SESSION_GUARANTEES_HOLD: ClaimInfo = {
  name: 'sessions-are-kept',
  kind: 'always',
  sentence:
    'Each client reads its own writes, its reads never go back, and its writes stay in order.',
  source: 'Terry et al., Session Guarantees for Weakly Consistent Replicated Data (1994)',
};

export const ONE_SUCCESSFUL_PUT: ClaimInfo = {
  name: 'one-successful-put-per-alias',
  kind: 'always',
  sentence: 'Only one put of a key succeeds until the entry is removed.',
  source: `${MANUAL}: put fails if the entry already exists`,
};

export const SILENT_CONFLICT: ClaimInfo = {
  name: 'silent-conflict',
  kind: 'never',
  sentence: 'A client’s write succeeds, and it later reads another value without being notified.',
  source: `${MANUAL}: from the point of view of the client, something wrong happened`,
  conflict: { is: 'silent', when: 'violated' },
};

export const CONFLICT_REFUSED: ClaimInfo = {
  name: 'conflict-refused',
  kind: 'eventually',
  sentence: 'A call is rejected because another client was first.',
  source: `${MANUAL}: the API lets clients avoid or at the very least detect conflicts`,
  conflict: { is: 'refused', when: 'holds' },
};

export const OVERWRITES_ONLY_WHAT_IT_SAW: ClaimInfo = {
  name: 'overwrites-only-what-it-saw',
  kind: 'always',
  sentence: 'A successful compare_and_swap replaces the value that it compared with.',
  source: `${MANUAL}: compare_and_swap updates the value if it matches`,
};

export const READS_THE_NEWEST: ClaimInfo = {
  name: 'reads-the-newest',
  kind: 'always',
  sentence: 'A get returns the newest value, or one that was written during the call.',
  source: `${MANUAL}: client A gets the entry and gets the newest value`,
};

export const BOTH_READ_BACK: ClaimInfo = {
  name: 'both-clients-read-back',
  kind: 'eventually',
  sentence: 'Every client reads the entry after its write gets a reply.',
  source: 'guards against the other claims holding vacuously',
};

export const UPDATE_LOST: ClaimInfo = {
  name: 'update-lost',
  kind: 'never',
  sentence: 'A write overwrites a value that is newer than the one its writer read.',
  source: `${MANUAL}, L88: get_update and compare_and_swap, for more complex scenarios`,
};

export const LOST_SILENTLY: ClaimInfo = {
  name: 'lost-silently',
  kind: 'never',
  refines: UPDATE_LOST.name,
  sentence: 'An update is lost, and no client can detect that from its replies.',
  source: `${MANUAL}, L122: the problem is operating without realizing that there was a conflict`,
  conflict: { is: 'silent', when: 'violated' },
};

export const EVERY_LOSS_IS_NOTICED: ClaimInfo = {
  name: 'every-loss-is-noticed',
  kind: 'always',
  sentence: 'A client that overwrites an update it has not read gets that value back.',
  source: `${MANUAL}, L88: get_update atomically gets the previous value of an entry`,
  conflict: { is: 'noticed', when: 'holds' },
};

export const EVERYBODY_COUNTS: ClaimInfo = {
  name: 'everybody-counts',
  kind: 'eventually',
  sentence: 'Every client’s increment is acknowledged.',
  source: 'guards against the other claims holding vacuously',
};

export const CAS_LOOP_ENDS: ClaimInfo = {
  name: 'cas-loop-ends',
  kind: 'eventually',
  sentence: 'Every client eventually writes its increment, even if it has to retry.',
  source: 'lost update and its fix, compare_and_swap in a loop',
};

export const ATTEMPTS: MeasureInfo = {
  name: 'attempts',
  title: 'Write attempts',
  unit: 'attempt',
};

export const WAIT_FOR_PUT: MeasureInfo = {
  name: 'wait-for-put',
  title: 'Longest wait for the reply to a put',
  unit: 'µs',
};
