/**
 * Descriptions of the claims about a hive, as shown in the catalogue. The checks are in
 * `hive-claims.ts`.
 */
import type { ClaimInfo } from '../../../../../sim-core/checkers/claims/claim.ts';

const PROTOCOL = 'wrpme manual, Network protocol';
const DISTRIBUTION = 'wrpme manual, Distribution';

export const RIGHT_NODE_OR_ERROR: ClaimInfo = {
  name: 'right-node-or-error',
  kind: 'always',
  sentence: 'A call is executed on the node that has the entry, or it returns an error.',
  source: 'wrpme manual, Concurrency, L24: the client will either find the proper node or fail',
};

export const GET_GIVES_UP: ClaimInfo = {
  name: 'three-strikes',
  kind: 'never',
  sentence: 'A call fails because the ring changed on every attempt, although its entry exists.',
  source: `${PROTOCOL}: three consecutive errors will result in a definitive error`,
};

export const FOUND: ClaimInfo = {
  name: 'found',
  kind: 'eventually',
  sentence: 'The reader eventually gets the entry.',
  source: `${PROTOCOL}: the client will search again for the valid node`,
};

export const PRESENT_ENTRY_NOT_FOUND: ClaimInfo = {
  name: 'present-entry-not-found',
  kind: 'never',
  sentence: 'A client gets “not found” for an entry that was never removed.',
  source: `${DISTRIBUTION}, Data migration: N answers “not found” as S has not migrated e yet`,
};

export const ACKNOWLEDGED_UPDATE_LOST: ClaimInfo = {
  name: 'acknowledged-update-lost',
  kind: 'never',
  sentence: 'A write is acknowledged, and a later get returns an older value.',
  source: `${DISTRIBUTION}, Data migration: … and cannot result in a data loss`,
};

export const NEVER_TWO_SUCCESSFUL_PUTS: ClaimInfo = {
  name: 'never-two-successful-puts',
  kind: 'always',
  sentence: 'No put succeeds while the entry exists.',
  source: 'wrpme manual, Concurrency, L74: put fails if the entry already exists',
};

export const ACKNOWLEDGED_PUT_OVERWRITTEN: ClaimInfo = {
  name: 'acknowledged-put-overwritten',
  kind: 'never',
  sentence: 'A successfully put entry is overwritten, although no client changed it.',
  source: `${DISTRIBUTION}, Conflict resolution: replicas are always overwritten by the original`,
};

export const A_PUT_SUCCEEDS: ClaimInfo = {
  name: 'a-put-succeeds',
  kind: 'eventually',
  sentence: 'Some client’s put succeeds.',
  source: 'guards against the other claims holding vacuously',
};

export const HALF_DONE: ClaimInfo = {
  name: 'half-done',
  kind: 'never',
  sentence: 'A client sees one part of a call executed and another part not executed.',
  source: 'wrpme manual, Concurrency, L30: all requests, unless otherwise noted, are atomic',
  conflict: { is: 'silent', when: 'violated' },
};

export const OK_AND_NOT_DONE: ClaimInfo = {
  name: 'ok-and-not-done',
  kind: 'never',
  sentence: 'A call returns ok, and part of it has still not been executed afterwards.',
  source: 'wrpme manual, Concurrency, L34: once the server replies, it has been fully carried on',
};

export const WRITES_DO_NOT_WAIT: ClaimInfo = {
  name: 'writes-do-not-wait',
  kind: 'always',
  sentence: 'A write gets its reply within 100 ms.',
  source: `${DISTRIBUTION}, Data replication: wrpme may choose to sacrifice availability`,
};

export const EVERYONE_IS_ANSWERED: ClaimInfo = {
  name: 'everyone-is-answered',
  kind: 'eventually',
  sentence: 'Each call that the lesson depends on gets a reply, either ok or an error.',
  source: 'guards against the other claims holding vacuously',
};
