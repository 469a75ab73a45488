/**
 * RWLock: many readers or one writer. `rwlock` is the number of readers, or −1 for a writer. The
 * lock does not track which threads hold it. A waiting writer blocks new readers.
 *
 * The class was published in 2004 on majid.info and appears in many projects. The other locks in
 * this file differ from it only in priority.
 */
import { findHolder, type LockRequest, type Lock, type LockRules, type Waiter } from './lock.ts';
import { getMode } from './messages.ts';

export type RWLock = { readonly rwlock: number; readonly writers_waiting: number };

export const RWLOCK: LockRules<RWLock> = {
  free: { rwlock: 0, writers_waiting: 0 },
  canAcquire: ({ fields: { rwlock, writers_waiting } }, request) =>
    isRead(request)
      ? rwlock >= 0 && writers_waiting === 0
      : rwlock - countReleasedReads(request) === 0,
  acquire: ({ rwlock, writers_waiting }, request) => {
    return { rwlock: isRead(request) ? rwlock + 1 : -1, writers_waiting };
  },
  // `promote` releases its read lock first and then waits like any writer.
  wait: ({ rwlock, writers_waiting }, request) =>
    isRead(request)
      ? { rwlock, writers_waiting }
      : { rwlock: rwlock - countReleasedReads(request), writers_waiting: writers_waiting + 1 },
  wake: ({ rwlock, writers_waiting }, request) => {
    return { rwlock, writers_waiting: isRead(request) ? writers_waiting : writers_waiting - 1 };
  },
  release: ({ rwlock, writers_waiting }) => {
    return { rwlock: rwlock < 0 ? 0 : rwlock - 1, writers_waiting };
  },
  demote: ({ writers_waiting }) => ({ rwlock: 1, writers_waiting }),
  selectWaiters: ({ fields: { rwlock, writers_waiting }, waiting }) => {
    if (writers_waiting === 0) return waiting;
    return rwlock === 0 ? waiting.filter(isWriter).slice(0, 1) : [];
  },
  yields: { shared: 'writers' },
};

/** A writer waits until there are no readers. This is problem 1 of Courtois et al. */
export const READERS_FIRST: LockRules<RWLock> = {
  ...RWLOCK,
  canAcquire: (lock, request) =>
    isRead(request) ? lock.fields.rwlock >= 0 : RWLOCK.canAcquire(lock, request),
  selectWaiters: ({ fields: { rwlock }, waiting }) => {
    const readers = waiting.filter(isRead);
    if (readers.length > 0) return readers;
    return rwlock === 0 ? waiting.slice(0, 1) : [];
  },
  yields: {},
};

/** One FIFO queue. Consecutive readers at its head enter together. */
export const FAIR: LockRules<RWLock> = {
  ...RWLOCK,
  canAcquire: (lock, request) =>
    isNext(lock, request) && RWLOCK.canAcquire(withoutWaitingWriters(lock), request),
  selectWaiters: (lock) => {
    const { fields, waiting } = lock;
    const writer = waiting.findIndex(isWriter);
    if (writer === 0) return fields.rwlock === 0 ? waiting.slice(0, 1) : [];
    return fields.rwlock < 0 ? [] : waiting.slice(0, writer < 0 ? waiting.length : writer);
  },
  yields: { shared: 'earlier requests', exclusive: 'earlier requests' },
};

/** Allows nested reads: a thread that is already reading overtakes a waiting writer. */
export const REENTRANT_READS: LockRules<RWLock> = {
  ...RWLOCK,
  canAcquire: (lock, request) =>
    (isRead(request) && findHolder(lock, request.thread)?.mode === 'shared') ||
    RWLOCK.canAcquire(lock, request),
};

/**
 * Allows one pending promotion and rejects a second. The reader keeps its read lock and goes ahead
 * of all writers, so the value that it read is still current when it writes.
 */
export const ONE_UPGRADER: LockRules<RWLock> = {
  ...RWLOCK,
  canAcquire: (lock, request) => {
    if (isPromotion(request)) return lock.fields.rwlock === 1;
    return !lock.waiting.some(isPromotion) && RWLOCK.canAcquire(lock, request);
  },
  wait: (fields, request) =>
    isPromotion(request) ? fields : applyRule(RWLOCK.wait, fields, request),
  wake: (fields, request) =>
    isPromotion(request) ? fields : applyRule(RWLOCK.wake, fields, request),
  selectWaiters: (lock) => {
    const upgraders = lock.waiting.filter(isPromotion);
    if (upgraders.length === 0) return RWLOCK.selectWaiters(lock);
    return lock.fields.rwlock === 1 ? upgraders : [];
  },
  promotesOne: true,
};

function applyRule(rule: LockRules<RWLock>['wait'], fields: RWLock, request: LockRequest): RWLock {
  return rule ? rule(fields, request) : fields;
}

function isPromotion({ call }: LockRequest): boolean {
  return call === 'promote';
}

function isRead({ call }: LockRequest): boolean {
  return getMode(call) === 'shared';
}

function isWriter(request: Waiter): boolean {
  return !isRead(request);
}

/** Returns the number of read locks that a promotion still has to release: 0 once it is waiting. */
function countReleasedReads({ call, waits }: LockRequest): number {
  return call === 'promote' && !waits ? 1 : 0;
}

/** True if no earlier request blocks this one. */
function isNext({ waiting }: Lock<RWLock>, request: LockRequest): boolean {
  const index = waiting.findIndex(({ thread }) => thread === request.thread);
  const earlier = index < 0 ? waiting : waiting.slice(0, index);
  return isRead(request) ? !earlier.some(isWriter) : earlier.length === 0;
}

/**
 * Returns the lock with `writers_waiting` set to 0. Used for a request whose queue position was
 * already checked.
 */
function withoutWaitingWriters(lock: Lock<RWLock>): Lock<RWLock> {
  return { ...lock, fields: { ...lock.fields, writers_waiting: 0 } };
}
