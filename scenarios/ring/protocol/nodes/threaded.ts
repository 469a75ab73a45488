/**
 * Two-threaded member: one thread reads SYNC and the other runs jobs. They share the member list
 * under an RWLock. The document's member has one thread. This is a common way to add a second.
 */
import type { Range } from '../../../../sim-core/base/random/integers.ts';
import { definePart, type Part } from '../../../../sim-core/kernel/parts/part.ts';
import { lock, type LockKind } from '../../../locks/protocol/index.ts';
import { jobsMachine } from './jobs.machine.ts';
import { LIST } from './list.ts';
import type { MemberStart } from './member-rules.ts';
import { syncMachine } from './sync.machine.ts';

export interface ThreadOptions {
  readonly lock: Extract<LockKind, 'RWLock' | 'reentrant reads'>;
  /**
   * True if, a quarter of the way through a job, the member rereads the list to find the next
   * owner.
   */
  readonly readsAgain: boolean;
}

/** @param work how long a job takes */
export function threadedMember(
  start: MemberStart,
  { lock: kind, readsAgain }: ThreadOptions,
  work: Range,
): readonly Part[] {
  const first = quarters(work, 1);
  const rest = quarters(work, 3);
  return [
    definePart({
      name: 'member',
      machine: syncMachine,
      timers: {},
      durable: [],
      thread: 'SYNC',
      options: start,
    }),
    definePart({
      name: 'jobs',
      machine: jobsMachine,
      timers: { first, rest },
      durable: [],
      thread: 'jobs',
      options: { ...start, readsAgain },
    }),
    lock(LIST, kind),
  ];
}

function quarters({ low, high }: Range, count: number): Range {
  return { low: Math.floor((low * count) / 4), high: Math.floor((high * count) / 4) };
}
