/**
 * SYNC thread of a two-threaded member. It installs a new member list under the write lock, and
 * holds the lock until the ring is released so that no job starts in the meantime.
 *
 *               SYNC 2               acquired                 SYNC 3
 *   listening -----------> locking -----------> synchronised -----------> releasing --> listening
 *      SYNC 1 / report progress
 */
import { call, chartOf, fact, send, update, when } from '../../kernel/chart.ts';
import type { PartCall } from '../../kernel/effects.ts';
import { acquire, release, type Result } from '../locks/index.ts';
import * as rules from './member-rules.ts';
import type { Member, MemberStart } from './member-rules.ts';
import type { Delivered, MasterSync } from './messages.ts';
import { LIST } from './list.ts';

/** Call from the job thread. */
interface Finished {
  readonly type: 'finished';
  readonly job: number;
}

const { createMachine } = chartOf<Member, Delivered<MasterSync> | Result | Finished>()();

export const syncChart = createMachine({
  id: 'member',
  context: ({ input: { self, opened } }) =>
    rules.initialMember(self.node, opened as unknown as MemberStart),
  initial: 'listening',
  on: { finished: { actions: update(noteJob) } },
  states: {
    listening: {
      on: {
        SYNC: [
          {
            guard: when(rules.begins),
            actions: [update(rules.stop), send(rules.currentJob)],
          },
          {
            guard: when(rules.synchronises),
            target: 'locking',
            actions: update(rules.heedCut),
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
          actions: [fact(rules.standsStill), update(rules.install), call(install), send(rules.ack)],
        },
      },
    },
    synchronised: {
      on: {
        SYNC: {
          target: 'releasing',
          actions: [
            update(rules.heedRelease),
            send(rules.ack),
            update(rules.resume),
            fact(rules.goesOn),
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

function noteJob(_member: Member, { job }: Finished): Partial<Member> {
  return { done: job };
}

function isResult(_member: object, { type }: { readonly type: string }): boolean {
  return type === 'result';
}

/** The job thread is waiting for its read lock, and will see this list. */
function install({ members, syncTo }: Member): PartCall {
  return { part: 'jobs', type: 'install', payload: { members, syncTo } };
}
