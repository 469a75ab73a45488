/**
 * Upgrading thread. It reads a counter under a read lock, computes, and then needs the write lock
 * to add one.
 *
 *   promotes         reading --> thinking --> promoting (blocked) --> writing --> leaving
 *                       ^                        | rejected
 *                       +------- letting go <----+
 *   releases first   reading --> thinking --> letting go --> acquiring to write --> writing
 */
import type { Range } from '../../../base/integers.ts';
import type { Fact } from '../../../kernel/facts.ts';
import type { Part } from '../../../kernel/part.ts';
import { asks, waits } from '../../program/index.ts';
import { acquire, release } from '../calls.ts';
import { blocksFor, read, thread, write, type Told } from './thread.ts';

export interface Upgrading {
  readonly lock: string;
  readonly counter: string;
  /** The thread either promotes its read lock, or releases it and then requests the write lock. */
  readonly by: 'promote' | 'release';
}

/** Delays before the thread starts, while it computes, while it writes, and before a retry. */
export type UpgradingPace = Readonly<Record<'rest' | 'think' | 'change' | 'again', Range>>;

type Memory = { readonly count: number };

const PLACE = 'count';

export function upgrade(name: string, upgrading: Upgrading, timers: UpgradingPace): Part {
  const { lock, counter, by } = upgrading;
  const request = `${name}#1`;
  const isRefused = (_memory: Memory, { acquired }: Told) => !acquired;
  const sawCount = (_memory: Memory, { version }: Told): Fact => {
    return { fact: 'read', key: PLACE, version, store: counter, for: request };
  };
  const wrote = ({ count }: Memory, { version }: Told): Fact => {
    const value = count + 1;
    return { fact: 'committed', key: PLACE, version, value, store: counter, for: request };
  };
  return thread<Memory>(name, {
    memory: { count: 0 },
    begins: 'resting',
    timers,
    states: {
      resting: {
        waits: {
          rest: {
            begins: () => ({ operation: 'add', key: PLACE, args: { by: 1 }, request }),
            go: 'acquiring',
          },
        },
      },
      acquiring: blocksFor(acquire(lock, 'acquire_read'), 'reading'),
      reading: asks(() => read(counter, PLACE), {
        states: sawCount,
        learns: (_memory, { value }) => ({ count: Number(value) }),
        go: 'thinking',
      }),
      thinking: waits('think', by === 'promote' ? 'promoting' : 'lettingGo'),
      promoting: blocksFor<Memory>(
        acquire(lock, 'promote'),
        { if: isRefused, go: 'lettingGo' },
        'writing',
      ),
      lettingGo: blocksFor(release(lock), by === 'promote' ? 'refused' : 'acquiringToWrite'),
      refused: waits('again', 'acquiring'),
      acquiringToWrite: blocksFor(acquire(lock, 'acquire_write'), 'writing'),
      writing: waits('change', 'storing'),
      storing: asks(({ count }) => write(counter, PLACE, count + 1), {
        states: wrote,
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
