/**
 * Clients that take a ticket. Each writes its name to the queue and uses the returned version as
 * its position. One more client sends an invalid commit.
 */
import type { Micros } from '../../../../sim-core/base/time.ts';
import type { Part } from '../../../../sim-core/kernel/parts/part.ts';
import { connectedProgram, type HandleResult } from '../flux/index.ts';
import { asks, waits } from '../../../shared/program/index.ts';
import * as kvs from '../nodes/calls.ts';
import type { CommitFlag, Op } from '../nodes/transaction.ts';

const QUEUE = 'queue';

/** The queue starts with one entry. */
export const FIRST_IN_QUEUE = { [`${QUEUE}.first`]: 'here' };

export function customer(name: string, think: Micros, flags: readonly CommitFlag[]): Part {
  return committer(kvs.put(`${QUEUE}.${name}`, 'here'), think, flags);
}

/** Appends to the queue directory itself, which fails with EISDIR. */
export function invalidCustomer(think: Micros, flags: readonly CommitFlag[]): Part {
  return committer(kvs.append(QUEUE, 'here'), think, flags);
}

function committer(op: Op, think: Micros, flags: readonly CommitFlag[]): Part {
  return connectedProgram<Record<never, never>, HandleResult>({
    memory: {},
    begins: think === 0 ? 'committing' : 'thinking',
    timers: { think: { low: 0, high: think } },
    states: {
      thinking: waits('think', 'committing'),
      committing: asks(() => kvs.commit([op], flags), 'over'),
      over: {},
    },
  });
}
