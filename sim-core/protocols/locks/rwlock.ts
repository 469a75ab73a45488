/**
 * RWLock: many readers or one writer. `rwlock` is the number of readers, or −1 for a writer. The
 * lock does not track which threads hold it. A waiting writer blocks new readers.
 *
 * The class was published in 2004 on majid.info and appears in many projects. The other locks in
 * this file differ from it only in priority.
 */
import { holderOf, type Asked, type Lock, type LockRules, type Waiter } from './lock.ts';
import { modeOf } from './messages.ts';

export type RWLock = { readonly rwlock: number; readonly writers_waiting: number };

export const RWLOCK: LockRules<RWLock> = {
  free: { rwlock: 0, writers_waiting: 0 },
  canAcquire: ({ fields: { rwlock, writers_waiting } }, asked) =>
    isRead(asked) ? rwlock >= 0 && writers_waiting === 0 : rwlock - givenUp(asked) === 0,
  acquire: ({ rwlock, writers_waiting }, asked) => {
    return { rwlock: isRead(asked) ? rwlock + 1 : -1, writers_waiting };
  },
  // `promote` releases its read lock first and then waits like any writer.
  wait: ({ rwlock, writers_waiting }, asked) =>
    isRead(asked)
      ? { rwlock, writers_waiting }
      : { rwlock: rwlock - givenUp(asked), writers_waiting: writers_waiting + 1 },
  wake: ({ rwlock, writers_waiting }, asked) => {
    return { rwlock, writers_waiting: isRead(asked) ? writers_waiting : writers_waiting - 1 };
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
  canAcquire: (lock, asked) =>
    isRead(asked) ? lock.fields.rwlock >= 0 : RWLOCK.canAcquire(lock, asked),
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
  canAcquire: (lock, asked) => isNext(lock, asked) && RWLOCK.canAcquire(alone(lock), asked),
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
  canAcquire: (lock, asked) =>
    (isRead(asked) && holderOf(lock, asked.thread)?.mode === 'shared') ||
    RWLOCK.canAcquire(lock, asked),
};

/**
 * Allows one pending promotion and rejects a second. The reader keeps its read lock and goes ahead
 * of all writers, so the value that it read is still current when it writes.
 */
export const ONE_UPGRADER: LockRules<RWLock> = {
  ...RWLOCK,
  canAcquire: (lock, asked) => {
    if (isPromoted(asked)) return lock.fields.rwlock === 1;
    return !lock.waiting.some(isPromoted) && RWLOCK.canAcquire(lock, asked);
  },
  wait: (fields, asked) => (isPromoted(asked) ? fields : changed(RWLOCK.wait, fields, asked)),
  wake: (fields, asked) => (isPromoted(asked) ? fields : changed(RWLOCK.wake, fields, asked)),
  selectWaiters: (lock) => {
    const upgraders = lock.waiting.filter(isPromoted);
    if (upgraders.length === 0) return RWLOCK.selectWaiters(lock);
    return lock.fields.rwlock === 1 ? upgraders : [];
  },
  promotesOne: true,
};

function changed(rule: LockRules<RWLock>['wait'], fields: RWLock, asked: Asked): RWLock {
  return rule ? rule(fields, asked) : fields;
}

function isPromoted({ call }: Asked): boolean {
  return call === 'promote';
}

function isRead({ call }: Asked): boolean {
  return modeOf(call) === 'shared';
}

function isWriter(asked: Waiter): boolean {
  return !isRead(asked);
}

/** Returns the number of read locks that a promotion still has to release: 0 once it is waiting. */
function givenUp({ call, waits }: Asked): number {
  return call === 'promote' && !waits ? 1 : 0;
}

/** True if no earlier request blocks this one. */
function isNext({ waiting }: Lock<RWLock>, asked: Asked): boolean {
  const place = waiting.findIndex(({ thread }) => thread === asked.thread);
  const earlier = place < 0 ? waiting : waiting.slice(0, place);
  return isRead(asked) ? !earlier.some(isWriter) : earlier.length === 0;
}

/**
 * Returns the lock without waiting writers, for a request whose queue position was already checked.
 */
function alone(lock: Lock<RWLock>): Lock<RWLock> {
  return { ...lock, fields: { ...lock.fields, writers_waiting: 0 } };
}
