/**
 * Job thread of a two-threaded member. It holds the read lock on the member list while it runs a
 * job, and may read the list again partway through.
 *
 *   resting --> locking --acquired--> working --first part--> lockingAgain --acquired--> asking
 *      ^                                 |                                                    |
 *      +----------- releasing <-------- finishing <-------------------------------------------+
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
import { LIST } from './list.ts';
import * as rules from './member-rules.ts';
import type { Member, MemberStart } from './member-rules.ts';

type JobThread = Member & { readonly readsAgain: boolean };

/** Call from the SYNC thread, which holds the write lock. */
interface InstallCall {
  readonly type: 'install';
  readonly members: Member['members'];
  readonly syncTo: number;
}

const { createMachine } = defineMachine<JobThread, LockResult | InstallCall>()('first', 'rest');

const acquires = { tags: 'blocking', entry: call(() => acquire(LIST, 'acquire_read')) } as const;
const releases = { entry: call(() => release(LIST)) };

export const jobsMachine = createMachine({
  id: 'jobs',
  context: ({ input: { self, opened } }) => {
    const { readsAgain, ...start } = opened as unknown as MemberStart &
      Pick<JobThread, 'readsAgain'>;
    return { ...rules.initialMember(self.node, start), readsAgain };
  },
  initial: 'resting',
  on: { install: { actions: update(install) } },
  states: {
    resting: { always: { guard: when(rules.hasWork), target: 'locking' } },
    locking: {
      ...acquires,
      meta: { awaits: isResultOrList },
      on: { result: { target: 'working', actions: update(rules.selectNextJob) } },
    },
    working: {
      after: {
        first: [{ guard: when(readsAgain), target: 'lockingAgain' }, { target: 'finishing' }],
      },
    },
    // Looks up the owner of the follow-up job.
    lockingAgain: { ...acquires, meta: { awaits: isResultOrList }, on: { result: 'asking' } },
    asking: { ...releases, on: { result: 'finishing' } },
    finishing: {
      after: {
        rest: {
          target: 'releasing',
          actions: [
            fact(rules.executed),
            send(rules.result),
            update(rules.finish),
            call(notifyFinished),
          ],
        },
      },
    },
    releasing: { ...releases, on: { result: 'resting' } },
  },
});

function readsAgain({ readsAgain }: JobThread): boolean {
  return readsAgain;
}

function isResultOrList(_jobs: object, { type }: { readonly type: string }): boolean {
  return type === 'result' || type === 'install';
}

function notifyFinished({ done }: JobThread): PartCall {
  return { part: 'member', type: 'finished', payload: { job: done } };
}

/** Installs the new list. No job is running, because a running job would hold the read lock. */
function install(jobs: JobThread, { members: next, syncTo }: InstallCall): Partial<JobThread> {
  return rules.install({ ...jobs, next, syncTo });
}
