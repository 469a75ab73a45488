/**
 * SYNC thread of a two-threaded member, which handles the Master's commands. It installs a new
 * member list under the write lock, and holds the lock until the ring resumes so that no job starts
 * in the meantime.
 *
 *               SYNC 2               acquired                 SYNC 3
 *   listening -----------> locking -----------> synchronised -----------> releasing --> listening
 *      SYNC 1 / report progress
 */
import {
  call,
  defineMachine,
  fact,
  send,
  update,
  when,
} from '../../../../sim-core/kernel/parts/machine.ts';
import type { PartCall } from '../../../../sim-core/kernel/parts/effects.ts';
import { acquire, release, type LockResult } from '../../../locks/protocol/index.ts';
import * as rules from './member-rules.ts';
import type { Member, MemberStart } from './member-rules.ts';
import type { Delivered, MasterSync } from './messages.ts';
import { LIST } from './list.ts';

/** Call from the job thread. */
interface FinishedCall {
  readonly type: 'finished';
  readonly job: number;
}

const { createMachine } = defineMachine<
  Member,
  Delivered<MasterSync> | LockResult | FinishedCall
>()();

export const syncMachine = createMachine({
  id: 'member',
  context: ({ input: { self, opened } }) =>
    rules.initialMember(self.node, opened as unknown as MemberStart),
  initial: 'listening',
  on: { finished: { actions: update(recordFinishedJob) } },
  states: {
    listening: {
      on: {
        SYNC: [
          {
            guard: when(rules.isStop),
            actions: [update(rules.stop), send(rules.currentJob)],
          },
          {
            guard: when(rules.isCut),
            target: 'locking',
            actions: update(rules.handleCut),
          },
        ],
      },
    },
    locking: {
      tags: 'blocking',
      meta: { awaits: isResult },
      entry: call(() => acquire(LIST, 'acquire_write')),
      on: {
        result: {
          target: 'synchronised',
          actions: [
            fact(rules.believesStopped),
            update(rules.install),
            call(install),
            send(rules.ack),
          ],
        },
      },
    },
    synchronised: {
      on: {
        SYNC: {
          target: 'releasing',
          actions: [
            update(rules.handleRelease),
            send(rules.ack),
            update(rules.resume),
            fact(rules.believesRunning),
          ],
        },
      },
    },
    releasing: {
      entry: call(() => release(LIST)),
      on: { result: 'listening' },
    },
  },
});

function recordFinishedJob(_member: Member, { job }: FinishedCall): Partial<Member> {
  return { done: job };
}

function isResult(_member: object, { type }: { readonly type: string }): boolean {
  return type === 'result';
}

/** Passes the new list to the job thread, which is waiting for its read lock. */
function install({ members, syncTo }: Member): PartCall {
  return { part: 'jobs', type: 'install', payload: { members, syncTo } };
}
