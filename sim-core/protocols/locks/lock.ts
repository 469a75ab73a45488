/**
 * What all locks have in common: threads that have it, threads that wait for it in order, and rules
 * of its own about who may go on.
 */
import type { Json } from '../../base/json.ts';
import type { Micros } from '../../base/time.ts';
import { modeOf, type AcquireCall, type Mode } from './messages.ts';

export type Lock<Fields = LockFields> = {
  /** What the original's object holds: `locked`, or `owner` and `count`. */
  readonly fields: Fields;
  /** Who has it, as the threads themselves see it. Most locks do not know that. */
  readonly holders: readonly Holder[];
  /** In the order in which they began to wait. */
  readonly waiting: readonly Waiter[];
};

type LockFields = { readonly [field: string]: Json };

export type Holder = {
  readonly thread: string;
  readonly mode: Mode;
  /** How often it has acquired it, and not yet released it. */
  readonly times: number;
};

export type Asked = {
  readonly thread: string;
  readonly call: AcquireCall['type'];
  /** It does not ask for the first time: it waits, and looks again. */
  readonly waits?: boolean;
};

export type Waiter = Asked & {
  readonly timeout: Micros;
  /** It was notified, and looks again as soon as it runs. */
  readonly woken: boolean;
};

/** How a lock decides. Pure, and about its fields; the chart has the time and the threads. */
export interface LockRules<Fields = LockFields> {
  /** A lock that no thread has. */
  readonly free: Fields;
  /** Whether the thread may have it now. */
  mayGoOn(lock: Lock<Fields>, asked: Asked): boolean;
  /** Its fields once the thread has it. */
  acquire(fields: Fields, asked: Asked): Fields;
  /** When the thread begins to wait, and when that is over, whether it has the lock or not. */
  readonly wait?: (fields: Fields, asked: Asked) => Fields;
  readonly wake?: (fields: Fields, asked: Asked) => Fields;
  /** Why this thread may not release it, as the exception says; '' if it may. */
  readonly refuses?: (fields: Fields, thread: string) => string;
  release(fields: Fields): Fields;
  readonly demote?: (fields: Fields) => Fields;
  /** Which of those that wait are notified when it has changed. */
  notified(lock: Lock<Fields>): readonly Waiter[];
  /** `promote` does not give the read lock up while it waits, and is refused to a second thread. */
  readonly promotesOne?: true;
  /** Whose requests go before one of this mode. Left out: none does. */
  readonly yields?: { readonly [mode in Mode]?: 'writers' | 'earlier requests' };
}

export function holderOf({ holders }: Pick<Lock, 'holders'>, thread: string): Holder | undefined {
  return holders.find((holder) => holder.thread === thread);
}

/** The thread has the lock, once more if it had it. */
export function held({ holders }: Pick<Lock, 'holders'>, asked: Asked): readonly Holder[] {
  const { thread, call } = asked;
  const before = holderOf({ holders }, thread);
  const others = holders.filter((holder) => holder !== before);
  const mode = before?.mode === 'exclusive' ? 'exclusive' : modeOf(call);
  // A reader that is promoted has one lock, and not two.
  const times = call === 'promote' ? 1 : (before?.times ?? 0) + 1;
  return [...others, { thread, mode, times }];
}

/** The thread gives back one of those that it has. One that has none takes it from no other. */
export function given({ holders }: Pick<Lock, 'holders'>, thread: string): readonly Holder[] {
  return holders.flatMap((holder) => {
    if (holder.thread !== thread) return [holder];
    return holder.times > 1 ? [{ ...holder, times: holder.times - 1 }] : [];
  });
}
