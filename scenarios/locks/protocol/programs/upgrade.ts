/**
 * Upgrading thread. It reads a counter under a read lock, computes, and then needs the write lock
 * to add one.
 *
 *   promotes         reading --> thinking --> promoting (blocked) --> writing --> leaving
 *                       ^                        | rejected
 *                       +------- letting go <----+
 *   releases first   reading --> thinking --> letting go --> acquiring to write --> writing
 */
import type { Range } from '../../../../sim-core/base/random/integers.ts';
import type { Fact } from '../../../../sim-core/kernel/parts/facts.ts';
import type { Part } from '../../../../sim-core/kernel/parts/part.ts';
import { asks, waits } from '../../../shared/program/index.ts';
import { acquire, release } from '../nodes/calls.ts';
import { blocksFor, read, thread, write, type CallResult } from './thread.ts';

export interface UpgradeConfig {
  readonly lock: string;
  readonly counter: string;
  /** The thread either promotes its read lock, or releases it and then requests the write lock. */
  readonly by: 'promote' | 'release';
}

/** Delays before the thread starts, while it computes, while it writes, and before a retry. */
export type UpgradeTimings = Readonly<Record<'rest' | 'think' | 'change' | 'again', Range>>;

type Memory = { readonly count: number };

const LOCATION = 'count';

export function upgradeThread(
  name: string,
  upgrading: UpgradeConfig,
  timers: UpgradeTimings,
): Part {
  const { lock, counter, by } = upgrading;
  const request = `${name}#1`;
  const isRejected = (_memory: Memory, { acquired }: CallResult) => !acquired;
  const readFact = (_memory: Memory, { version }: CallResult): Fact => {
    return { fact: 'read', key: LOCATION, version, store: counter, for: request };
  };
  const commitFact = ({ count }: Memory, { version }: CallResult): Fact => {
    const value = count + 1;
    return { fact: 'committed', key: LOCATION, version, value, store: counter, for: request };
  };
  return thread<Memory>(name, {
    memory: { count: 0 },
    begins: 'resting',
    timers,
    states: {
      resting: {
        waits: {
          rest: {
            begins: () => ({ operation: 'add', key: LOCATION, args: { by: 1 }, request }),
            go: 'acquiring',
          },
        },
      },
      acquiring: blocksFor(acquire(lock, 'acquire_read'), 'reading'),
      reading: asks(() => read(counter, LOCATION), {
        states: readFact,
        learns: (_memory, { value }) => ({ count: Number(value) }),
        go: 'thinking',
      }),
      thinking: waits('think', by === 'promote' ? 'promoting' : 'lettingGo'),
      promoting: blocksFor<Memory>(
        acquire(lock, 'promote'),
        { if: isRejected, go: 'lettingGo' },
        'writing',
      ),
      lettingGo: blocksFor(release(lock), by === 'promote' ? 'refused' : 'acquiringToWrite'),
      refused: waits('again', 'acquiring'),
      acquiringToWrite: blocksFor(acquire(lock, 'acquire_write'), 'writing'),
      writing: waits('change', 'storing'),
      storing: asks(({ count }) => write(counter, LOCATION, count + 1), {
        states: commitFact,
        go: 'leaving',
      }),
      leaving: blocksFor<Memory>(release(lock), {
        ends: ({ count }) => ({ outcome: 'ok', value: count + 1 }),
        go: 'done',
      }),
      done: {},
    },
  });
}
