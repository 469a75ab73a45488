/**
 * State machine of the repaired Master. It records each decision before acting on it, resends
 * unacknowledged messages, and drops silent members.
 *
 *                              +----- a member that takes part is silent -----+
 *                              v                                              |
 *     normal ------------> stopping ---------------> cutting ------------> releasing ---> normal
 *     phase 0   resize,    phase 1    all have       phase 2   all have    phase 3
 *               silence,              replied                  replied
 *               return
 *
 * A standby gets a heartbeat with each health check. After a timeout, the standby asks the record
 * for permission to take over. It then resends SYNC 3 if that was decided, and otherwise starts a
 * new round.
 */
import {
  call,
  defineMachine,
  fact,
  note,
  send,
  setTimer,
  update,
  when,
} from '../../../../sim-core/kernel/parts/machine.ts';
import type { PartInput } from '../../../../sim-core/kernel/parts/part.ts';
import * as plain from './master-rules.ts';
import type {
  Heartbeat,
  RecordResponse,
  Delivered,
  LinkChange,
  NumberedReply,
  Subscribe,
} from './messages.ts';
import type { DecisionResponse, RecordCommand } from './record.ts';
import * as rules from './repaired-master-rules.ts';
import { initialMaster } from './repaired-master-state.ts';
import type { RepairedMaster, RepairedSettings, RepairedStart } from './repaired-master-state.ts';

type Timers = { readonly type: 'resize' | 'secondResize' | 'check' | 'again' | 'silence' };
type Messages = NumberedReply | Subscribe | Heartbeat;
type Input =
  | Delivered<Messages>
  | RecordResponse<RecordCommand, DecisionResponse>
  | Timers
  | LinkChange<'link.down'>;

const { createMachine, createStateConfig } = defineMachine<RepairedMaster, Input>()();

const RESIZE = { name: 'resize', key: '' } as const;
const SECOND_RESIZE = { name: 'secondResize', key: '' } as const;
const CHECK = { name: 'check', key: '' } as const;
const AGAIN = { name: 'again', key: '' } as const;
const SILENCE = { name: 'silence', key: '' } as const;

const scheduleCheck = setTimer(() => CHECK);
const resetFailoverTimer = setTimer(() => SILENCE);
const sendSync = [send(rules.sync), setTimer(() => AGAIN)];

const accepted = (op: RecordCommand['op']) => when(rules.isAccepted(op));

// Transitions for when the record has accepted the decision of a phase.
const onBegun = [
  {
    guard: accepted('begin'),
    actions: [update(rules.syncWithRecord), fact(rules.believesParticipants), ...sendSync],
  },
];
const onCut = [
  {
    guard: accepted('cut'),
    actions: [update(rules.syncWithRecord), fact(plain.syncTo), ...sendSync],
  },
];
const onReleased = [
  { guard: accepted('release'), actions: [update(rules.syncWithRecord), ...sendSync] },
];

/** Another Master has taken over, or another round has started. */
const rejected = {
  guard: when(rules.isRejected),
  target: '.deputy',
  actions: [fact(rules.resigns), update(rules.stepDown)],
} as const;

export function createRepairedMasterMachine(settings: RepairedSettings, start: RepairedStart) {
  const roundRules = rules.repairedRules(settings);
  const begins = { guard: when(roundRules.mustBegin), target: 'stopping' } as const;
  const mustRestart = when(roundRules.mustRestartRound);
  const restartsRound = { guard: mustRestart, target: 'stopping', reenter: true } as const;
  const allReplied = when(rules.haveAllReplied);
  const check = [send(roundRules.checkMembers), update(roundRules.tick)];
  const checkLeadership = [update(rules.snapshotReplies), call(rules.checkLeadership)];
  const isAlone = settings.masters.length === 1 && !start.isLive;
  const checks = isAlone ? [update(rules.snapshotReplies), ...check] : checkLeadership;
  const beginRound = [fact(roundRules.drops), update(roundRules.begin), call(rules.decide)];
  const awaitResumed = releasing(roundRules, settings, start);
  return createMachine({
    id: 'master',
    context: ({ input }: { input: PartInput }) => initialMaster(input, start),
    // The operator's request reaches all Masters.
    entry: start.isLive ? [] : setTimer(() => RESIZE),
    initial: 'starting',
    states: {
      starting: {
        always: [
          { guard: when(rules.isStandby), target: 'deputy' },
          { target: 'normal', actions: [fact(rules.leads), scheduleCheck, ...checks] },
        ],
      },
      normal: { always: begins },
      stopping: {
        entry: [...beginRound, ...tell(start, rules.describeRound)],
        always: [
          restartsRound,
          { guard: allReplied, target: 'cutting', actions: fact(plain.believesStopped) },
        ],
        on: { answered: onBegun },
      },
      cutting: {
        entry: [update(rules.decides('cut')), call(rules.decideCut)],
        always: [
          restartsRound,
          { guard: allReplied, target: 'releasing', actions: fact(plain.believesSynchronised) },
        ],
        on: { answered: onCut },
      },
      releasing: {
        entry: [update(rules.decides('release')), call(rules.decideRelease)],
        ...awaitResumed,
        on: { answered: onReleased },
      },
      // After a takeover, resend the recorded decision instead of deciding again.
      resuming: { entry: sendSync, ...awaitResumed },
      deputy: createStandbyState(start),
    },
    on: {
      SUBSCRIBE: { actions: update(rules.subscribe) },
      'link.down': { actions: update(rules.unsubscribe) },
      SYNC: { actions: update(rules.handleReply) },
      resize: { actions: update(roundRules.requestResize) },
      ...secondResize(settings),
      check: isAlone
        ? { actions: [scheduleCheck, ...checks] }
        : [
            { guard: when(rules.isCheckPending), actions: scheduleCheck },
            { actions: [scheduleCheck, ...checks] },
          ],
      again: settings.resends ? { guard: when(rules.isWaiting), actions: sendSync } : {},
      answered: [
        { guard: accepted('check'), actions: [update(rules.applyCheckResponse), ...check] },
        rejected,
      ],
    },
  });
}

function secondResize({ secondList }: RepairedSettings) {
  if (secondList === null) return {};
  const wantSecondList = (): Partial<RepairedMaster> => ({ wanted: secondList });
  return { secondResize: { actions: update(wantSecondList) } };
}

/** Only a live ring has notes. */
function tell({ isLive }: RepairedStart, describe: (master: RepairedMaster) => string) {
  return isLive ? [note(describe)] : [];
}

function releasing(
  { haveAllResumed }: rules.RepairedRules,
  { secondList }: RepairedSettings,
  start: RepairedStart,
) {
  const awaitOperator = secondList === null ? [] : [setTimer(() => SECOND_RESIZE)];
  const resized = [
    update(rules.finishRound),
    fact(plain.believesRunning),
    ...awaitOperator,
    ...tell(start, rules.describeResumed),
  ];
  return { always: { guard: when(haveAllResumed), target: 'normal', actions: resized } } as const;
}

function createStandbyState(start: RepairedStart) {
  const becomeMaster = [
    update(rules.syncWithRecord),
    fact(rules.leads),
    update(rules.resetHealthChecks),
    scheduleCheck,
    ...tell(start, rules.describeTakeOver),
  ];
  return createStateConfig({
    entry: resetFailoverTimer,
    on: {
      ALIVE: { actions: [update(rules.handleHeartbeat), resetFailoverTimer] },
      silence: [
        // A second request could succeed after this node has taken over and been replaced.
        { guard: when(rules.isTakingOver), actions: resetFailoverTimer },
        { actions: [update(rules.decides('take over')), call(rules.takeOver), resetFailoverTimer] },
      ],
      answered: [
        { guard: when(rules.takesOverReleased), target: 'resuming', actions: becomeMaster },
        { guard: accepted('take over'), target: 'stopping', actions: becomeMaster },
        { actions: [update(rules.applyCheckResponse), update(rules.endTakeOver)] },
      ],
      // Ignore timers left over from when this node was the Master.
      check: {},
      again: {},
    },
  });
}
