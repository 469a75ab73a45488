/** Descriptions of the thread and lock claims, which `claims.ts` checks. */
import type { ClaimInfo } from '../../../../sim-core/checkers/claims/claim.ts';

const PYTHON = 'Python documentation: threading';
const RWLOCK = 'RWLock, majid.info (2004)';

export const WAITS_FOR_ITSELF: ClaimInfo = {
  name: 'waits-for-itself',
  kind: 'never',
  sentence: 'A thread waits for a lock that it already holds.',
  source: `${PYTHON}, Lock objects`,
};

export const OTHERS_WAIT_FOREVER: ClaimInfo = {
  name: 'others-wait-for-ever',
  kind: 'never',
  sentence: 'A thread waits for a lock that is never released.',
  source: `${PYTHON}, RLock objects`,
};

export const GETS_THE_LOCK: ClaimInfo = {
  name: 'gets-the-lock',
  kind: 'eventually',
  sentence: 'A thread gets the lock.',
  source: PYTHON,
};

export const EVERY_THREAD_ENDS: ClaimInfo = {
  name: 'every-thread-ends',
  kind: 'eventually',
  sentence: 'Every thread finishes the work that it starts.',
  source: PYTHON,
};

export const TORN_READ: ClaimInfo = {
  name: 'half-a-file-read',
  kind: 'never',
  sentence: 'A reader gets one line of the old file and one of the new.',
  source: 'Courtois, Heymans and Parnas, Concurrent Control with “Readers” and “Writers” (1971)',
};

export const WRITER_STARVES: ClaimInfo = {
  name: 'writer-starves',
  kind: 'never',
  sentence: 'A waiting writer is overtaken by later requests more than twice.',
  source: 'Courtois, Heymans and Parnas, Concurrent Control with “Readers” and “Writers” (1971)',
};

export const READER_STARVES: ClaimInfo = {
  name: 'reader-starves',
  kind: 'never',
  sentence: 'A waiting reader is overtaken by later writers more than twice.',
  source: RWLOCK,
};

export const WRITER_ALONE: ClaimInfo = {
  name: 'writer-alone',
  kind: 'always',
  sentence: 'While a thread writes, no other thread reads or writes.',
  source: RWLOCK,
};

export const UPDATE_LOST: ClaimInfo = {
  name: 'update-lost',
  kind: 'never',
  sentence: 'A thread overwrites an update that it has not read.',
  source: `${RWLOCK}: promote`,
  conflict: { is: 'silent', when: 'violated' },
};

export const DEADLOCK: ClaimInfo = {
  name: 'deadlock',
  kind: 'never',
  sentence: 'Threads wait for each other in a cycle.',
  source: 'Coffman, Elphick and Shoshani, System Deadlocks (1971)',
};
