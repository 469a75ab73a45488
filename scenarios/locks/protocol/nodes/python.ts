/**
 * CPython's `threading.Lock` and `threading.RLock`. Python does not specify which waiter is next.
 * Here it is the longest waiter, unless another thread takes the lock first.
 */
import type { LockRules } from './lock.ts';

/** Has no owner. Any thread may release it, and a thread that acquires it twice deadlocks. */
export const LOCK: LockRules<{ readonly locked: boolean }> = {
  free: { locked: false },
  canAcquire: ({ fields }) => !fields.locked,
  acquire: () => ({ locked: true }),
  releaseError: ({ locked }) => (locked ? '' : 'RuntimeError: release unlocked lock'),
  release: () => ({ locked: false }),
  selectWaiters: ({ waiting }) => waiting.slice(0, 1),
};

/** Tracks its owner, and is free once the owner has released it as many times as it acquired it. */
export const RLOCK: LockRules<{ readonly owner: string | null; readonly count: number }> = {
  free: { owner: null, count: 0 },
  canAcquire: ({ fields: { owner } }, { thread }) => owner === null || owner === thread,
  acquire: ({ count }, { thread }) => ({ owner: thread, count: count + 1 }),
  releaseError: ({ owner }, thread) =>
    owner === thread ? '' : 'RuntimeError: cannot release un-acquired lock',
  release: ({ owner, count }) =>
    count > 1 ? { owner, count: count - 1 } : { owner: null, count: 0 },
  selectWaiters: ({ fields, waiting }) => (fields.owner === null ? waiting.slice(0, 1) : []),
};
