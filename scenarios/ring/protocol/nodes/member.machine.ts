/**
 * Member state machine. A member runs its jobs one at a time and obeys the Master. It has one
 * thread and reads SYNC between jobs, so phase 1 lasts as long as the current job.
 *
 *              SYNC 1             SYNC 2                caught up                SYNC 3
 *     working -------> stopped ---------> catchingUp -----------> synchronised -------> working
 *                                                                                       or out
 *
 * The member obeys any SYNC in any state, because the document assumes that they arrive in order.
 */
import {
  defineMachine,
  clearTimer,
  fact,
  send,
  setTimer,
  update,
  when,
} from '../../../../sim-core/kernel/parts/machine.ts';
import type { Delivered, LinkChange, MasterSync, NewJob } from './messages.ts';
import * as rules from './member-rules.ts';
import type { Member, MemberStart } from './member-rules.ts';

type Timers = { readonly type: 'subscribe' | 'work' };
type Input = Delivered<MasterSync> | Delivered<NewJob> | Timers | LinkChange<'link.up'>;

const { createMachine, createStateConfig } = defineMachine<Member, Input>()();

/** A job is modelled as the service time of this timer, which has no delay. */
const WORK = { name: 'work', key: '' } as const;
const SUBSCRIBE = { name: 'subscribe', key: '' } as const;

/** Starts the next job once all pending messages are read. */
const begin = [update(rules.selectNextJob), setTimer(() => WORK)];
const finish = [fact(rules.executed), send(rules.result), update(rules.finish)];
const synchronised = [update(rules.install), fact(rules.isSynchronised), send(rules.ack)];
const resume = [
  update(rules.handleRelease),
  send(rules.ack),
  update(rules.resume),
  fact(rules.believesRunning),
];

const working = createStateConfig({
  entry: [fact(rules.works), ...begin],
  on: {
    work: [
      { guard: when(rules.hasWork), actions: [...finish, ...begin] },
      { target: 'idle', actions: finish },
    ],
  },
  exit: [clearTimer(() => WORK), fact(rules.stops)],
});

/** The member reads the next SYNC only after it has caught up. */
const catchingUp = createStateConfig({
  tags: 'blocking',
  meta: { awaits: rules.isOwnWork },
  entry: begin,
  on: {
    work: [
      { guard: when(rules.isBehind), actions: [...finish, ...begin] },
      { target: 'synchronised', actions: [...finish, ...synchronised] },
    ],
  },
});

/** Transitions back to work, if the member is in the list and has jobs. */
const toWork = [
  { guard: when(rules.hasWork), target: 'working' },
  { guard: when(rules.isMember), target: 'idle' },
  { target: 'out' },
] as const;

export const memberMachine = createMachine({
  id: 'member',
  context: ({ input: { self, opened } }) =>
    rules.initialMember(self.node, opened as unknown as MemberStart),
  initial: 'joining',
  states: {
    joining: {
      always: [
        { guard: when(rules.listens), target: 'starting' },
        { target: 'starting', actions: setTimer(() => SUBSCRIBE) },
      ],
    },
    starting: { always: toWork },
    working,
    idle: { always: { guard: when(rules.hasWork), target: 'working' } },
    stopped: {},
    catchingUp,
    synchronised: {},
    out: {},
  },
  on: {
    subscribe: { actions: [update(rules.markSubscribed), send(rules.subscribe)] },
    // Subscribes again after a reconnect, because a subscription ends with its connection.
    'link.up': { guard: when(rules.isMaster), actions: send(rules.subscribe) },
    JOB: { actions: update(rules.handleNewJob) },
    SYNC: [
      {
        guard: when(rules.isStop),
        target: '.stopped',
        actions: [update(rules.stop), fact(rules.believesStopped), send(rules.currentJob)],
      },
      ...phase2(),
      ...toWork.map(
        (transition) =>
          ({ ...transition, target: `.${transition.target}`, actions: resume }) as const,
      ),
    ],
  },
});

function phase2() {
  const handleCut = update(rules.handleCut);
  return [
    { guard: when(rules.mustCatchUp), target: '.catchingUp', actions: handleCut },
    {
      guard: when(rules.isCut),
      target: '.synchronised',
      actions: [handleCut, ...synchronised],
    },
  ] as const;
}
