/** Lock transitions: the effect of each call under the rules of a lock type. */
import type { PartCall } from '../../kernel/effects.ts';
import { given, held, type Asked, type Lock, type LockRules } from './lock.ts';
import { FOR_EVER, result, type AcquireCall, type ReleaseCall, type TimeOut } from './messages.ts';

/** Creates the guards and updates of the lock's state machine. */
export function changing(rules: LockRules) {
  /** Wakes the waiters that may proceed. */
  const notify = (lock: Lock): Lock => {
    const notified = rules.selectWaiters(lock);
    const waiting = lock.waiting.map((one) => {
      return notified.includes(one) ? { ...one, woken: true } : one;
    });
    return { ...lock, waiting };
  };
  const leave = (lock: Lock, thread: string): Lock => {
    const waiter = lock.waiting.find((one) => one.thread === thread);
    const fields = waiter && rules.wake ? rules.wake(lock.fields, waiter) : lock.fields;
    return { ...lock, fields, waiting: lock.waiting.filter((one) => one !== waiter) };
  };
  const enter = (lock: Lock, asked: Asked): Lock => {
    return { ...lock, fields: rules.acquire(lock.fields, asked), holders: held(lock, asked) };
  };
  return {
    mayHave: (lock: Lock, asking: AcquireCall) => rules.canAcquire(lock, askedIn(asking)),
    isRefused: ({ waiting }: Lock, { type }: AcquireCall) =>
      rules.promotesOne === true && type === 'promote' && waiting.some(isPromoted),
    acquired: (lock: Lock, asking: AcquireCall) => enter(lock, askedIn(asking)),
    waiting: (lock: Lock, asking: AcquireCall): Lock => {
      const asked = askedIn(asking);
      const fields = rules.wait ? rules.wait(lock.fields, asked) : lock.fields;
      const givesUp = asking.type === 'promote' && !rules.promotesOne;
      const holders = givesUp ? given(lock, asked.thread) : lock.holders;
      const waiter = { ...asked, waits: true, timeout: asking.timeout ?? FOR_EVER, woken: false };
      return { fields, holders, waiting: [...lock.waiting, waiter] };
    },
    isNotHeld: ({ fields }: Lock, { from }: ReleaseCall) =>
      (rules.releaseError?.(fields, from) ?? '') !== '',
    raiseRuntimeError: ({ fields }: Lock, { from }: ReleaseCall): PartCall =>
      result(from, false, rules.releaseError?.(fields, from)),
    released: (lock: Lock, { from }: ReleaseCall) =>
      notify({ ...lock, fields: rules.release(lock.fields), holders: given(lock, from) }),
    demoted: (lock: Lock, { from }: ReleaseCall) => {
      const holders = lock.holders.map((holder) =>
        holder.thread === from ? ({ ...holder, mode: 'shared' } as const) : holder,
      );
      return notify({ ...lock, fields: rules.demote?.(lock.fields) ?? lock.fields, holders });
    },
    gaveUp: (lock: Lock, { key }: TimeOut) => notify(leave(lock, key)),
    wokenMayHave: (lock: Lock) => rules.canAcquire(lock, wokenIn(lock)),
    wokenAcquired: (lock: Lock) => {
      const woken = wokenIn(lock);
      return enter(leave(lock, woken.thread), woken);
    },
  };
}

export function askedIn({ from, type }: AcquireCall): Asked {
  return { thread: from, call: type };
}

/** Returns the first waiter that was notified and has not yet retried. */
export function wokenIn({ waiting }: Lock): Asked {
  return waiting.find(({ woken }) => woken) ?? { thread: '', call: 'acquire' };
}

function isPromoted({ call }: Asked): boolean {
  return call === 'promote';
}
