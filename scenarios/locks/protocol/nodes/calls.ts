/** Lock calls, made by a thread to a lock in the same process. */
import type { PartCall } from '../../../../sim-core/kernel/parts/effects.ts';
import type { AcquireCall, ReleaseCall } from './messages.ts';

/** Blocks the thread until the lock returns a `result`. */
export function acquire(
  name: string,
  type: AcquireCall['type'] = 'acquire',
  options: Pick<AcquireCall, 'blocking' | 'timeout'> = {},
): PartCall {
  return { part: name, type, payload: { ...options } };
}

export function release(name: string, type: ReleaseCall['type'] = 'release'): PartCall {
  return { part: name, type };
}
