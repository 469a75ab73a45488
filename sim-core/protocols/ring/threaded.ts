/**
 * A member with two threads: one reads SYNC, the other one runs jobs. Both use its list of members,
 * under an RWLock. The document's member has one thread; this is how a second one is often added.
 */
import type { Range } from '../../base/integers.ts';
import { definePart, type Part } from '../../kernel/part.ts';
import { lock, type LockKind } from '../locks/index.ts';
import { jobsChart } from './jobs.machine.ts';
import { LIST } from './list.ts';
import type { MemberStart } from './member-rules.ts';
import { syncChart } from './sync.machine.ts';

export interface Threaded {
  readonly lock: Extract<LockKind, 'RWLock' | 'reentrant reads'>;
  /** After a quarter of a job it asks who has the follow-up job, and reads the list again. */
  readonly readsAgain: boolean;
}

/** @param work how long a job takes */
export function threadedMember(
  start: MemberStart,
  { lock: kind, readsAgain }: Threaded,
  work: Range,
): readonly Part[] {
  const first = quarters(work, 1);
  const rest = quarters(work, 3);
  return [
    definePart({
      name: 'member',
      machine: syncChart,
      timers: {},
      durable: [],
      thread: 'SYNC',
      options: start,
    }),
    definePart({
      name: 'jobs',
      machine: jobsChart,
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
