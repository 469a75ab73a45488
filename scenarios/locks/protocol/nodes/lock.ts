/**
 * Lock state shared by all lock types: the holders, an ordered queue of waiters, and the rules that
 * decide who may proceed.
 */
import type { Json } from '../../../../sim-core/base/json.ts';
import type { Micros } from '../../../../sim-core/base/time.ts';
import { getMode, type AcquireCall, type Mode } from './messages.ts';

export type Lock<Fields = LockFields> = {
  /** Fields of the original Python object: `locked`, or `owner` and `count`. */
  readonly fields: Fields;
  /** The holders, as the threads themselves see it. Most real locks do not track this. */
  readonly holders: readonly Holder[];
  /** Waiters in the order in which they started to wait. */
  readonly waiting: readonly Waiter[];
};

type LockFields = { readonly [field: string]: Json };

export type Holder = {
  readonly thread: string;
  readonly mode: Mode;
  /** Number of acquisitions that the thread has not yet released. */
  readonly times: number;
};

export type LockRequest = {
  readonly thread: string;
  readonly call: AcquireCall['type'];
  /** True if the thread is already waiting and is checking the lock again. */
  readonly waits?: boolean;
};

export type Waiter = LockRequest & {
  readonly timeout: Micros;
  /** True if the thread was notified and will retry as soon as it runs. */
  readonly woken: boolean;
};

/** Pure rules of a lock type, defined on its fields. The state machine handles time and threads. */
export interface LockRules<Fields = LockFields> {
  /** Fields of a free lock. */
  readonly free: Fields;
  /** True if the thread may acquire the lock now. */
  canAcquire(lock: Lock<Fields>, request: LockRequest): boolean;
  /** Returns the fields after the thread acquires the lock. */
  acquire(fields: Fields, request: LockRequest): Fields;
  /** Called when the thread starts and stops waiting, whether or not it got the lock. */
  readonly wait?: (fields: Fields, request: LockRequest) => Fields;
  readonly wake?: (fields: Fields, request: LockRequest) => Fields;
  /** Returns the exception text if this thread may not release the lock, or '' if it may. */
  readonly releaseError?: (fields: Fields, thread: string) => string;
  release(fields: Fields): Fields;
  readonly demote?: (fields: Fields) => Fields;
  /** Returns the waiters to notify after the lock changes. */
  selectWaiters(lock: Lock<Fields>): readonly Waiter[];
  /** `promote` keeps the read lock while it waits, and a second promotion is rejected. */
  readonly promotesOne?: true;
  /** Requests that have priority over a request in this mode. Defaults to none. */
  readonly yields?: { readonly [mode in Mode]?: 'writers' | 'earlier requests' };
}

export function findHolder({ holders }: Pick<Lock, 'holders'>, thread: string): Holder | undefined {
  return holders.find((holder) => holder.thread === thread);
}

/** Returns the holders after an acquisition. An existing holder's count increases. */
export function addHolder(
  { holders }: Pick<Lock, 'holders'>,
  request: LockRequest,
): readonly Holder[] {
  const { thread, call } = request;
  const before = findHolder({ holders }, thread);
  const others = holders.filter((holder) => holder !== before);
  const mode = before?.mode === 'exclusive' ? 'exclusive' : getMode(call);
  // A promoted reader holds one lock, not two.
  const times = call === 'promote' ? 1 : (before?.times ?? 0) + 1;
  return [...others, { thread, mode, times }];
}

/** Returns the holders after one release. A release by a non-holder changes nothing. */
export function removeHolder(
  { holders }: Pick<Lock, 'holders'>,
  thread: string,
): readonly Holder[] {
  return holders.flatMap((holder) => {
    if (holder.thread !== thread) return [holder];
    return holder.times > 1 ? [{ ...holder, times: holder.times - 1 }] : [];
  });
}
