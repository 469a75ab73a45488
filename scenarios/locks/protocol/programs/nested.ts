/**
 * Nested locking: a function holds a lock and calls a second function, which acquires the same
 * lock. The example comes from FlowKit's decision record:
 *
 *     with lock:
 *         print("Got the lock once.")
 *         with lock:
 *             print("Got the lock twice.")
 */
import type { Range } from '../../../../sim-core/base/random/integers.ts';
import type { Part } from '../../../../sim-core/kernel/parts/part.ts';
import { waits } from '../../../shared/program/index.ts';
import { acquire, release } from '../nodes/calls.ts';
import { blocksFor, thread } from './thread.ts';

export interface NestingConfig {
  readonly lock: string;
  /** Number of times the thread acquires and releases the lock. */
  readonly acquires: 1 | 2;
  readonly releases: 1 | 2;
}

/** Delays before the thread starts and while it works. */
export type NestingTimings = Readonly<Record<'rest' | 'work', Range>>;

export function nestedThread(
  name: string,
  { lock, acquires, releases }: NestingConfig,
  timers: NestingTimings,
): Part {
  return thread<object>(name, {
    memory: {},
    begins: 'resting',
    timers,
    states: {
      resting: {
        waits: {
          rest: { begins: () => ({ operation: 'print', key: lock, args: {} }), go: 'acquiring' },
        },
      },
      acquiring: blocksFor(acquire(lock), 'once'),
      once: waits('work', acquires === 2 ? 'acquiringAgain' : 'releasing'),
      acquiringAgain: blocksFor(acquire(lock), 'twice'),
      twice: waits('work', releases === 2 ? 'releasingOne' : 'releasing'),
      releasingOne: blocksFor(release(lock), 'releasing'),
      releasing: blocksFor(release(lock), { ends: () => ({ outcome: 'ok' }), go: 'done' }),
      done: {},
    },
  });
}
