/** Lock transitions: the effect of each call under the rules of a lock type. */
import type { PartCall } from '../../../../sim-core/kernel/parts/effects.ts';
import { removeHolder, addHolder, type LockRequest, type Lock, type LockRules } from './lock.ts';
import {
  FOREVER,
  result,
  type AcquireCall,
  type ReleaseCall,
  type TimeoutEvent,
} from './messages.ts';

/** Creates the guards and updates of the lock's state machine. */
export function createTransitions(rules: LockRules) {
  /** Wakes the waiters that may proceed. */
  const notify = (lock: Lock): Lock => {
    const notified = rules.selectWaiters(lock);
    const waiting = lock.waiting.map((entry) => {
      return notified.includes(entry) ? { ...entry, woken: true } : entry;
    });
    return { ...lock, waiting };
  };
  const leave = (lock: Lock, thread: string): Lock => {
    const waiter = lock.waiting.find((entry) => entry.thread === thread);
    const fields = waiter && rules.wake ? rules.wake(lock.fields, waiter) : lock.fields;
    return { ...lock, fields, waiting: lock.waiting.filter((entry) => entry !== waiter) };
  };
  const enter = (lock: Lock, request: LockRequest): Lock => {
    return {
      ...lock,
      fields: rules.acquire(lock.fields, request),
      holders: addHolder(lock, request),
    };
  };
  return {
    canAcquire: (lock: Lock, call: AcquireCall) => rules.canAcquire(lock, toRequest(call)),
    isRejected: ({ waiting }: Lock, { type }: AcquireCall) =>
      rules.promotesOne === true && type === 'promote' && waiting.some(isPromotion),
    acquired: (lock: Lock, call: AcquireCall) => enter(lock, toRequest(call)),
    waiting: (lock: Lock, call: AcquireCall): Lock => {
      const request = toRequest(call);
      const fields = rules.wait ? rules.wait(lock.fields, request) : lock.fields;
      const releasesReadLock = call.type === 'promote' && !rules.promotesOne;
      const holders = releasesReadLock ? removeHolder(lock, request.thread) : lock.holders;
      const waiter = { ...request, waits: true, timeout: call.timeout ?? FOREVER, woken: false };
      const queued = { fields, holders, waiting: [...lock.waiting, waiter] };
      return releasesReadLock ? notify(queued) : queued;
    },
    isNotHeld: ({ fields }: Lock, { from }: ReleaseCall) =>
      (rules.releaseError?.(fields, from) ?? '') !== '',
    raiseRuntimeError: ({ fields }: Lock, { from }: ReleaseCall): PartCall =>
      result(from, false, rules.releaseError?.(fields, from)),
    released: (lock: Lock, { from }: ReleaseCall) =>
      notify({ ...lock, fields: rules.release(lock.fields), holders: removeHolder(lock, from) }),
    demoted: (lock: Lock, { from }: ReleaseCall) => {
      const holders = lock.holders.map((holder) =>
        holder.thread === from ? ({ ...holder, mode: 'shared' } as const) : holder,
      );
      return notify({ ...lock, fields: rules.demote?.(lock.fields) ?? lock.fields, holders });
    },
    removeTimedOut: (lock: Lock, { key }: TimeoutEvent) => notify(leave(lock, key)),
    canWokenAcquire: (lock: Lock) => rules.canAcquire(lock, findWokenWaiter(lock)),
    wokenAcquired: (lock: Lock) => {
      const woken = findWokenWaiter(lock);
      return enter(leave(lock, woken.thread), woken);
    },
  };
}

export function toRequest({ from, type }: AcquireCall): LockRequest {
  return { thread: from, call: type };
}

/** Returns the first waiter that was notified and has not yet retried. */
export function findWokenWaiter({ waiting }: Lock): LockRequest {
  return waiting.find(({ woken }) => woken) ?? { thread: '', call: 'acquire' };
}

function isPromotion({ call }: LockRequest): boolean {
  return call === 'promote';
}
