/**
 * Transfer thread, which needs two locks to move money between accounts. It acquires the first,
 * then the second, and releases both.
 *
 *   resting --> first (blocked) --> holding one --> second (blocked) --> working --> giving back
 *                  ^                                   | taken [non-blocking]
 *                  +--- backing off <--- letting go <--+
 */
import type { Range } from '../../../../sim-core/base/random/integers.ts';
import type { Part } from '../../../../sim-core/kernel/parts/part.ts';
import { waits } from '../../../shared/program/index.ts';
import { acquire, release } from '../nodes/calls.ts';
import { blocksFor, thread, type CallResult } from './thread.ts';

export interface TransferConfig {
  /** Locks in acquisition order. */
  readonly locks: readonly [string, string];
  /**
   * If the second lock is taken, the thread either waits or releases the first and retries later.
   */
  readonly onTaken: 'waits' | 'lets go';
  readonly turns: number;
}

/** Delays before each turn, between the two locks, while holding both, and before a retry. */
export type TransferTimings = Readonly<Record<'rest' | 'between' | 'work' | 'again', Range>>;

type Memory = { readonly turn: number };

export function transferThread(
  name: string,
  { locks, onTaken, turns }: TransferConfig,
  timers: TransferTimings,
): Part {
  const [first, second] = locks;
  const isTaken = (_memory: Memory, { acquired }: CallResult) => !acquired;
  const blocking = onTaken === 'waits';
  return thread<Memory>(name, {
    memory: { turn: 0 },
    begins: 'resting',
    timers,
    states: {
      resting: {
        waits: {
          rest: {
            learns: ({ turn }) => ({ turn: turn + 1 }),
            begins: () => ({ operation: 'move', key: `${first} ${second}`, args: {} }),
            go: 'acquiringOne',
          },
        },
      },
      acquiringOne: blocksFor(acquire(first), 'holdingOne'),
      holdingOne: waits('between', 'acquiringTheOther'),
      acquiringTheOther: blocksFor<Memory>(
        acquire(second, 'acquire', { blocking }),
        { if: isTaken, go: 'lettingGo' },
        'working',
      ),
      lettingGo: blocksFor(release(first), 'backingOff'),
      backingOff: waits('again', 'acquiringOne'),
      working: waits('work', 'givingBack'),
      givingBack: blocksFor(release(second), 'givingBackBoth'),
      givingBackBoth: blocksFor<Memory>(
        release(first),
        { if: ({ turn }) => turn >= turns, ends: done, go: 'done' },
        { ends: done, go: 'resting' },
      ),
      done: {},
    },
  });
}

function done() {
  return { outcome: 'ok' } as const;
}
