/**
 * State machine of a repaired member. It reads SYNC between jobs, even while it catches up.
 *
 *               SYNC 1            SYNC 2                          results are on record
 *     working ---------> stopped --------> catchingUp ----> settling ----------> synchronised
 *      |   ^                                                                          |
 *      |   +------------------------------ SYNC 3 ------------------------------------+--> out
 *      | lease expires
 *      +-----------> suspended ---- the Master has heard from it again ----> as before
 *
 * A rejected result means that the member was dropped, and moves it to `out` from any state.
 */
import {
  call,
  defineMachine,
  clearTimer,
  fact,
  send,
  setTimer,
  update,
  when,
} from '../../../../sim-core/kernel/parts/machine.ts';
import * as plain from './member-rules.ts';
import type { RecordResponse, Delivered, LinkChange, NumberedSync } from './messages.ts';
import type { RecordCommand, ReportResponse } from './record.ts';
import * as rules from './repaired-member-rules.ts';
import type { RepairedMember } from './repaired-member-rules.ts';

type Report = RecordResponse<Extract<RecordCommand, { readonly op: 'done' }>, ReportResponse>;
type Timers = { readonly type: 'subscribe' | 'work' };
type Lease = { readonly type: 'lease'; readonly key: string };
type Input = Delivered<NumberedSync> | Report | Timers | Lease | LinkChange<'link.up'>;

const { createMachine, createStateConfig } = defineMachine<RepairedMember, Input>()();

const WORK = { name: 'work', key: '' } as const;
const SUBSCRIBE = { name: 'subscribe', key: '' } as const;

/** Starts the next job once all pending messages are read. */
const begin = [update(rules.selectNextJob), setTimer(() => WORK)];
/** The member continues once the record has the result. */
const finish = [fact(plain.executed), call(rules.report), update(rules.finish)];

/** Rule 6: in any state, the member stops and rejoins as a new member. */
const dropped = {
  guard: when(rules.isDropped),
  target: 'out',
  actions: [update(rules.resetMembership), fact(rules.abandonsCatchUp)],
} as const;

interface MemberSettings {
  /** Rule 7: the member works only while the Master has recently heard from it. */
  readonly lease: boolean;
  readonly serialNumbers: boolean;
}

export function createRepairedMemberMachine(settings: MemberSettings) {
  const { lease } = settings;
  const { says, repeated, suspends } = createSharedTransitions(settings);
  const replyToCheck = [update(rules.handleCheck), ...says(rules.replyToCheck)];
  const whileSuspended = [
    { guard: when(rules.renewsLease), target: 'resuming', actions: replyToCheck },
    // Only SYNC 3 is acknowledged again. The member may still have to catch up before it
    // acknowledges SYNC 2.
    {
      guard: when(rules.isRepeatedRelease),
      actions: [update(rules.switchMaster), ...says(rules.ack)],
    },
  ];
  return createMachine({
    id: 'member',
    context: ({ input }) =>
      rules.initialRepaired(input, input.opened as unknown as plain.MemberStart),
    entry: lease ? setTimer(rules.leaseTimer) : [],
    initial: 'joining',
    states: {
      joining: {
        always: [
          { guard: when(plain.listens), target: 'resuming' },
          { target: 'resuming', actions: setTimer(() => SUBSCRIBE) },
        ],
      },
      resuming: {
        always: resume(settings),
      },
      working: working(settings),
      idle: {
        always: { guard: when(rules.hasWork), target: 'working' },
        on: { ...suspends, SYNC: repeated(rules.ack) },
      },
      suspended: { on: { SYNC: whileSuspended } },
      stopped: { on: { SYNC: repeated(rules.currentJob) } },
      catchingUp: catchingUp(settings),
      settling: { always: { guard: when(rules.areResultsRecorded), target: 'synchronised' } },
      synchronised: {
        entry: [fact(plain.isSynchronised), ...says(rules.ack)],
        on: { SYNC: repeated(rules.ack) },
      },
      out: { on: { SYNC: repeated(rules.ack) } },
    },
    on: {
      subscribe: { actions: [update(plain.markSubscribed), send(plain.subscribe)] },
      'link.up': { guard: when(plain.isMaster), actions: send(plain.subscribe) },
      lease: { actions: update(rules.expire) },
      answered: [{ ...dropped, target: '.out' }, { actions: update(rules.confirm) }],
      SYNC: [
        { guard: when(rules.isCheck), actions: replyToCheck },
        {
          guard: when(rules.isNewStop),
          target: '.stopped',
          actions: [
            update(rules.handleStop),
            fact(plain.believesStopped),
            ...says(rules.currentJob),
          ],
        },
        { guard: when(rules.isNextCut), target: '.resuming', actions: update(rules.handleCut) },
        {
          guard: when(rules.isNextRelease),
          target: '.resuming',
          actions: [update(rules.handleRelease), fact(plain.believesRunning), ...says(rules.ack)],
        },
      ],
    },
  });
}

/** Transitions that select the state in which a member continues. */
function resume({ lease }: MemberSettings) {
  return [
    ...(lease ? [{ guard: when(rules.isLeaseExpired), target: 'suspended' } as const] : []),
    { guard: when(rules.isBehind), target: 'catchingUp' },
    { guard: when(rules.isCaughtUp), target: 'settling' },
    { guard: when(rules.hasWork), target: 'working' },
    { guard: when(plain.isMember), target: 'idle' },
    { target: 'out' },
  ] as const;
}

/** Creates the transitions and actions that several states share. */
function createSharedTransitions({ lease, serialNumbers }: MemberSettings) {
  /** Each reply starts a new lease. */
  const sendReply = (createReply: typeof rules.ack) => [
    ...(serialNumbers ? [update(rules.incrementSerial)] : []),
    ...(lease ? [setTimer(rules.leaseTimer)] : []),
    send(createReply),
  ];
  const suspended = {
    guard: when(rules.endsLease),
    target: 'suspended',
    actions: [update(rules.expire), update(rules.requeueJob)],
  } as const;
  return {
    says: sendReply,
    /** Replies again to a SYNC that was already handled. */
    repeated: (createReply: typeof rules.ack) => {
      return {
        guard: when(rules.isRepeated),
        actions: [update(rules.switchMaster), ...sendReply(createReply)],
      };
    },
    suspends: lease ? { lease: suspended } : {},
  };
}

function working(settings: MemberSettings) {
  const { repeated, suspends } = createSharedTransitions(settings);
  return createStateConfig({
    entry: [fact(plain.works), ...begin],
    on: {
      ...suspends,
      work: { actions: finish },
      answered: [
        dropped,
        { guard: when(rules.canContinue), actions: [update(rules.confirm), ...begin] },
        { guard: when(rules.isLastUnconfirmed), target: 'idle', actions: update(rules.confirm) },
        { actions: update(rules.confirm) },
      ],
      SYNC: repeated(rules.ack),
    },
    exit: [clearTimer(() => WORK), fact(plain.stops)],
  });
}

function catchingUp(settings: MemberSettings) {
  return createStateConfig({
    entry: begin,
    on: {
      ...createSharedTransitions(settings).suspends,
      work: { actions: finish },
      answered: [
        dropped,
        { guard: when(rules.canContinueCatchUp), actions: [update(rules.confirm), ...begin] },
        {
          guard: when(rules.isLastUnconfirmed),
          target: 'settling',
          actions: update(rules.confirm),
        },
        { actions: update(rules.confirm) },
      ],
    },
    exit: clearTimer(() => WORK),
  });
}
