/**
 * RWLock: many readers or one writer. `rwlock` is the number of readers, or −1 for a writer; it
 * does not know who they are. A writer that waits keeps new readers out.
 *
 * The class was published in 2004 on majid.info, and is in many projects today. The other locks of
 * this file differ from it in who goes first.
 */
import { holderOf, type Asked, type Lock, type LockRules, type Waiter } from './lock.ts';
import { modeOf } from './messages.ts';

export type RWLock = { readonly rwlock: number; readonly writers_waiting: number };

export const RWLOCK: LockRules<RWLock> = {
  free: { rwlock: 0, writers_waiting: 0 },
  mayGoOn: ({ fields: { rwlock, writers_waiting } }, asked) =>
    isRead(asked) ? rwlock >= 0 && writers_waiting === 0 : rwlock - givenUp(asked) === 0,
  acquire: ({ rwlock, writers_waiting }, asked) => {
    return { rwlock: isRead(asked) ? rwlock + 1 : -1, writers_waiting };
  },
  // `promote` gives its read lock up first, and then waits like any writer.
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
  notified: ({ fields: { rwlock, writers_waiting }, waiting }) => {
    if (writers_waiting === 0) return waiting;
    return rwlock === 0 ? waiting.filter(isWriter).slice(0, 1) : [];
  },
  yields: { shared: 'writers' },
};

/** A writer waits until there is no reader: the first of the two problems of Courtois et al. */
export const READERS_FIRST: LockRules<RWLock> = {
  ...RWLOCK,
  mayGoOn: (lock, asked) => (isRead(asked) ? lock.fields.rwlock >= 0 : RWLOCK.mayGoOn(lock, asked)),
  notified: ({ fields: { rwlock }, waiting }) => {
    const readers = waiting.filter(isRead);
    if (readers.length > 0) return readers;
    return rwlock === 0 ? waiting.slice(0, 1) : [];
  },
  yields: {},
};

/** One queue for all: those at its head who can share the lock enter together. */
export const FAIR: LockRules<RWLock> = {
  ...RWLOCK,
  mayGoOn: (lock, asked) => isNext(lock, asked) && RWLOCK.mayGoOn(alone(lock), asked),
  notified: (lock) => {
    const { fields, waiting } = lock;
    const writer = waiting.findIndex(isWriter);
    if (writer === 0) return fields.rwlock === 0 ? waiting.slice(0, 1) : [];
    return fields.rwlock < 0 ? [] : waiting.slice(0, writer < 0 ? waiting.length : writer);
  },
  yields: { shared: 'earlier requests', exclusive: 'earlier requests' },
};

/** Reads may be nested: a thread that reads already passes a writer that waits. */
export const REENTRANT_READS: LockRules<RWLock> = {
  ...RWLOCK,
  mayGoOn: (lock, asked) =>
    (isRead(asked) && holderOf(lock, asked.thread)?.mode === 'shared') ||
    RWLOCK.mayGoOn(lock, asked),
};

/**
 * One reader at a time may wait to be promoted. It keeps its read lock and goes before all writers,
 * so that what it has read still stands when it writes. A second one is refused.
 */
export const ONE_UPGRADER: LockRules<RWLock> = {
  ...RWLOCK,
  mayGoOn: (lock, asked) => {
    if (isPromoted(asked)) return lock.fields.rwlock === 1;
    return !lock.waiting.some(isPromoted) && RWLOCK.mayGoOn(lock, asked);
  },
  wait: (fields, asked) => (isPromoted(asked) ? fields : changed(RWLOCK.wait, fields, asked)),
  wake: (fields, asked) => (isPromoted(asked) ? fields : changed(RWLOCK.wake, fields, asked)),
  notified: (lock) => {
    const upgraders = lock.waiting.filter(isPromoted);
    if (upgraders.length === 0) return RWLOCK.notified(lock);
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

/** The read lock that a thread gives up to be promoted; once it waits, it has done so. */
function givenUp({ call, waits }: Asked): number {
  return call === 'promote' && !waits ? 1 : 0;
}

/** Whether no earlier request is in the way of this one. */
function isNext({ waiting }: Lock<RWLock>, asked: Asked): boolean {
  const place = waiting.findIndex(({ thread }) => thread === asked.thread);
  const earlier = place < 0 ? waiting : waiting.slice(0, place);
  return isRead(asked) ? !earlier.some(isWriter) : earlier.length === 0;
}

/** As if it were the only one that waits: its place in the queue has been looked at. */
function alone(lock: Lock<RWLock>): Lock<RWLock> {
  return { ...lock, fields: { ...lock.fields, writers_waiting: 0 } };
}
