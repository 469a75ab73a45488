/**
 * Lock calls and results. The names come from Python's `threading` and from the class RWLock
 * (2004), which is widely copied in the Python community.
 */
import type { Micros } from '../../../../sim-core/base/time.ts';
import type { PartCall } from '../../../../sim-core/kernel/parts/effects.ts';

/** A call that may block. It returns a result when the thread gets the lock or gives up. */
export interface AcquireCall {
  readonly type: 'acquire' | 'acquire_read' | 'acquire_write' | 'promote';
  /** Name of the calling thread's part. */
  readonly from: string;
  /** Defaults to true. */
  readonly blocking?: boolean;
  /** In microseconds. Defaults to −1, which waits forever. */
  readonly timeout?: Micros;
}

/** A call that never blocks. */
export interface ReleaseCall {
  readonly type: 'release' | 'demote';
  readonly from: string;
}

/** The return value or exception of a call. */
export interface LockResult {
  readonly type: 'result';
  /** True if the call succeeded. */
  readonly acquired: boolean;
  /** `RuntimeError: release unlocked lock`; '' if nothing was raised. */
  readonly error: string;
}

/** A thread's timeout has expired. `key` is the thread's name. */
export interface TimeoutEvent {
  readonly type: 'timeout';
  readonly key: string;
}

/** The `timeout` value that waits forever. */
export const FOREVER = -1;

export function result(thread: string, acquired: boolean, error = ''): PartCall {
  return { part: thread, type: 'result', payload: { acquired, error } };
}

/** Several threads may share a lock that is acquired for reading. */
export type Mode = 'shared' | 'exclusive';

export function getMode(call: AcquireCall['type']): Mode {
  return call === 'acquire_read' ? 'shared' : 'exclusive';
}
