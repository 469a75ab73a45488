/**
 * Master state machine for the ring resize, as the document describes it. The rules are in
 * `master-rules.ts`.
 *
 *              resize             all have replied            all            all
 *     normal ---------> stopping ------------------> cutting ------> releasing ------> normal
 *     phase 0           phase 1                      phase 2         phase 3
 *
 * "The way it is configured right now, it waits for all the members to respond before advancing
 * phases." The Master waits forever unless it has a timeout. On a timeout, it resumes all members
 * and retries later.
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
import type { PartInput } from '../../../../sim-core/kernel/parts/part.ts';
import {
  sendHeartbeat,
  announce,
  finishRound,
  abortRound,
  believesStopped,
  initialMaster,
  believesRunning,
  acceptsAnyInput,
  isStandby,
  believesSynchronised,
  leads,
  recordJobCount,
  masterRules,
  mustResize,
  recordResizeRequest,
  subscribe,
  syncTo,
  unsubscribe,
  type Master,
  type MasterSettings,
  type MasterStart,
} from './master-rules.ts';
import type {
  Heartbeat,
  Delivered,
  LinkChange,
  MemberSync,
  JobSubmission,
  Subscribe,
} from './messages.ts';

type Timers = { readonly type: 'resize' | 'patience' | 'alive' | 'silence' };
type Messages = MemberSync | Subscribe | Heartbeat;
type Input = Delivered<Messages> | JobSubmission | Timers | LinkChange<'link.down'>;

const { createMachine, createStateConfig } = defineMachine<Master, Input>()('pause', 'again');

const RESIZE = { name: 'resize', key: '' } as const;
const TIMEOUT = { name: 'patience', key: '' } as const;
const ALIVE = { name: 'alive', key: '' } as const;
const SILENCE = { name: 'silence', key: '' } as const;

const startTimeout = setTimer(() => TIMEOUT);
const cancelTimeout = clearTimer(() => TIMEOUT);

export function createMasterMachine(settings: MasterSettings, start: MasterStart) {
  const rules = masterRules(settings);
  const { waitsIn, givesUp, gathers, standby } = settings;
  const timeout = givesUp ? [startTimeout] : [];
  const allReplied = when(rules.haveAllReplied);
  const resized = {
    target: 'normal',
    actions: [cancelTimeout, update(finishRound), fact(believesRunning)],
  };
  return createMachine({
    id: 'master',
    context: ({ input }: { input: PartInput }) => initialMaster(input.self.node, start),
    initial: 'starting',
    entry: setTimer(() => RESIZE),
    on: {
      SUBSCRIBE: { actions: update(subscribe) },
      'link.down': { actions: update(unsubscribe) },
      submitted: { actions: [update(recordJobCount), send(announce)] },
      alive: { actions: heartbeat },
    },
    states: {
      starting: {
        always: [
          { guard: when(isStandby), target: 'standby' },
          { target: 'normal', actions: standby ? [fact(leads), ...heartbeat] : [] },
        ],
      },
      standby: standbyState,
      normal: { on: { resize: gathers ? 'gathering' : 'stopping' } },
      // "Counted, but not listening": the resize starts when all members have subscribed.
      gathering: { always: { guard: when(rules.haveAllSubscribed), target: 'stopping' } },
      stopping: {
        ...createPhaseConfig(settings),
        entry: [update(rules.begin), send(rules.stop), ...timeout],
        always: { guard: allReplied, target: 'cutting' },
      },
      cutting: {
        ...createPhaseConfig(settings),
        entry: [
          fact(believesStopped),
          update(rules.cut),
          fact(syncTo),
          send(rules.synchronise),
          ...timeout,
        ],
        ...(waitsIn.includes(2)
          ? { always: { guard: allReplied, target: 'releasing' } }
          : { after: { pause: 'releasing' } }),
      },
      releasing: {
        ...createPhaseConfig(settings),
        entry: [fact(believesSynchronised), update(rules.release), send(rules.resume)],
        always: waitsIn.includes(3) ? { guard: allReplied, ...resized } : resized,
      },
      givingUp: { entry: [send(rules.resume), update(abortRound)], after: { again: 'stopping' } },
    },
  });
}

/**
 * Creates the configuration that all phases share: the Master counts replies. A single-threaded
 * Master handles nothing else meanwhile.
 */
function createPhaseConfig(settings: MasterSettings) {
  const rules = masterRules(settings);
  return {
    ...(settings.hasOneThread ? { tags: 'blocking', meta: { awaits: acceptsAnyInput } } : {}),
    on: {
      SYNC: { guard: when(rules.isExpectedReply), actions: update(rules.count) },
      ...(settings.givesUp ? { patience: 'givingUp' } : {}),
    },
  } as const;
}

const heartbeat = [send(sendHeartbeat), setTimer(() => ALIVE)];
const resetFailoverTimer = setTimer(() => SILENCE);

/** A simple standby treats silence as a crash. It repeats the other Master's resize to be safe. */
const standbyState = createStateConfig({
  entry: resetFailoverTimer,
  on: {
    ALIVE: { actions: resetFailoverTimer },
    resize: { actions: update(recordResizeRequest) },
    silence: [
      { guard: when(mustResize), target: 'stopping', actions: [fact(leads), ...heartbeat] },
      { target: 'normal', actions: [fact(leads), ...heartbeat] },
    ],
  },
});
