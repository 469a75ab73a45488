/**
 * Catalogue descriptions of the claims about the KVS and its clients. The contract is checked in
 * `claims.ts`, and notifications in `notification-claims.ts`.
 */
import type { ClaimInfo } from '../../../../../sim-core/checkers/claims/claim.ts';

const GUIDE = 'flux-core, KVS guide: consistency';
const RFC9 = 'Flux RFC 9';

// The contract. It holds in every run of every lesson, unless the lesson is about its violation.

export const ROOT_SEQ_NEVER_DECREASES: ClaimInfo = {
  name: 'root-seq-never-decreases',
  kind: 'always',
  sentence: 'A rank’s version never decreases while the rank is running.',
  source: 'flux-core, kvs.c: a root is adopted only if its sequence number is higher',
};

export const EACH_COMMIT_ANSWERED_ONCE: ClaimInfo = {
  name: 'each-commit-name-answered-once',
  kind: 'always',
  sentence: 'Each commit gets exactly one response, triggered by a setroot or an error.',
  source: 'flux-core, kvs.c: a parked request gets its response when an event names it',
};

export const READ_YOUR_WRITES: ClaimInfo = {
  name: 'read-your-writes',
  kind: 'always',
  sentence: 'A client whose commit was acknowledged never reads an older version.',
  source: GUIDE,
};

export const MONOTONIC_READS: ClaimInfo = {
  name: 'monotonic-reads',
  kind: 'always',
  sentence: 'A client that has read a version never reads an older one.',
  source: GUIDE,
};

export const WAIT_VERSION_NEVER_EARLY: ClaimInfo = {
  name: 'wait-version-never-early',
  kind: 'always',
  sentence: 'A client that waits for a version resumes only when its rank has that version.',
  source: 'flux-core, KVS guide; libkvs/kvs.c: flux_kvs_wait_version',
};

export const WATCH_IN_COMMIT_ORDER: ClaimInfo = {
  name: 'watch-stream-in-commit-order',
  kind: 'always',
  sentence: 'A watcher never sees an older version after a newer one.',
  source: 'flux-core, kvs-watch.c: lookup responses are sent in commit order',
};

export const APPEND_STREAM_IS_A_PREFIX: ClaimInfo = {
  name: 'append-stream-is-a-prefix',
  kind: 'always',
  sentence: 'The concatenated responses of an append watch are a prefix of the value.',
  source: 'flux_kvs_lookup(3): FLUX_KVS_WATCH_APPEND',
};

/** Claims that every lesson checks on the KVS. */
export const CONTRACT: readonly ClaimInfo[] = [
  ROOT_SEQ_NEVER_DECREASES,
  EACH_COMMIT_ANSWERED_ONCE,
  READ_YOUR_WRITES,
  MONOTONIC_READS,
  WAIT_VERSION_NEVER_EARLY,
  WATCH_IN_COMMIT_ORDER,
  APPEND_STREAM_IS_A_PREFIX,
];

// Change notifications.

export const WATCH_ENDED: ClaimInfo = {
  name: 'watch-ended',
  kind: 'never',
  sentence: 'A watch ends with an error, and its client gets no further notifications.',
  source: 'flux_kvs_lookup(3): a watch on a key that does not exist ends with ENOENT',
};

export const STATES_MISSED: ClaimInfo = {
  name: 'states-missed',
  kind: 'never',
  sentence: 'A job passes through a state that the client following it never sees.',
  source: `${RFC9}, Watch chaining, L38–44: services SHOULD NOT employ chained watches`,
};

export const EVERY_STATE_IN_ORDER: ClaimInfo = {
  name: 'every-state-in-order',
  kind: 'always',
  sentence: 'A client that follows a job sees each of its states, in order.',
  source: `${RFC9}, Centralize update triggers, L74–77: services SHOULD retain the updates made`,
};

export const HEARS_THE_END: ClaimInfo = {
  name: 'hears-the-end',
  kind: 'eventually',
  sentence: 'A client that follows a job sees its final state.',
  source: 'flux-core issue 772: wreckrun hangs when it misses that a job is complete',
};

export const REACHES_THE_END: ClaimInfo = {
  name: 'reaches-the-end',
  kind: 'eventually',
  sentence: 'The job goes through all its states, and each is acknowledged.',
  source: 'guards against the other claims holding vacuously',
};
