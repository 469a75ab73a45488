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
import { chartOf, clearTimer, fact, send, setTimer, update, when } from '../../kernel/chart.ts';
import type { PartInput } from '../../kernel/part.ts';
import {
  alive,
  announce,
  end,
  giveUp,
  hasStopped,
  initialMaster,
  isAtWork,
  isForTheMaster,
  isStandby,
  isSynchronised,
  leads,
  learnOf,
  masterRules,
  mustResize,
  noteResize,
  subscribe,
  syncTo,
  unsubscribe,
  type Master,
  type MasterSettings,
  type MasterStart,
} from './master-rules.ts';
import type { Alive, Delivered, LinkChange, MemberSync, Submitted, Subscribe } from './messages.ts';

type Timers = { readonly type: 'resize' | 'patience' | 'alive' | 'silence' };
type Messages = MemberSync | Subscribe | Alive;
type Input = Delivered<Messages> | Submitted | Timers | LinkChange<'link.down'>;

const { createMachine, createStateConfig } = chartOf<Master, Input>()('pause', 'again');

const RESIZE = { name: 'resize', key: '' } as const;
const PATIENCE = { name: 'patience', key: '' } as const;
const ALIVE = { name: 'alive', key: '' } as const;
const SILENCE = { name: 'silence', key: '' } as const;

const awaitAnswers = setTimer(() => PATIENCE);
const clearPatience = clearTimer(() => PATIENCE);

export function masterChart(settings: MasterSettings, start: MasterStart) {
  const rules = masterRules(settings);
  const { waitsIn, givesUp, gathers, standby } = settings;
  const patience = givesUp ? [awaitAnswers] : [];
  const allAnswered = when(rules.haveAllReplied);
  const resized = { target: 'normal', actions: [clearPatience, update(end), fact(isAtWork)] };
  return createMachine({
    id: 'master',
    context: ({ input }: { input: PartInput }) => initialMaster(input.self.node, start),
    initial: 'starting',
    entry: setTimer(() => RESIZE),
    on: {
      SUBSCRIBE: { actions: update(subscribe) },
      'link.down': { actions: update(unsubscribe) },
      submitted: { actions: [update(learnOf), send(announce)] },
      alive: { actions: sayAlive },
    },
    states: {
      starting: {
        always: [
          { guard: when(isStandby), target: 'standby' },
          { target: 'normal', actions: standby ? [fact(leads), ...sayAlive] : [] },
        ],
      },
      standby: standingBy,
      normal: { on: { resize: gathers ? 'gathering' : 'stopping' } },
      // "Counted, but not listening": the resize starts when all members have subscribed.
      gathering: { always: { guard: when(rules.haveAllSubscribed), target: 'stopping' } },
      stopping: {
        ...round(settings),
        entry: [update(rules.begin), send(rules.stop), ...patience],
        always: { guard: allAnswered, target: 'cutting' },
      },
      cutting: {
        ...round(settings),
        entry: [
          fact(hasStopped),
          update(rules.cut),
          fact(syncTo),
          send(rules.synchronise),
          ...patience,
        ],
        ...(waitsIn.includes(2)
          ? { always: { guard: allAnswered, target: 'releasing' } }
          : { after: { pause: 'releasing' } }),
      },
      releasing: {
        ...round(settings),
        entry: [fact(isSynchronised), update(rules.release), send(rules.resume)],
        always: waitsIn.includes(3) ? { guard: allAnswered, ...resized } : resized,
      },
      givingUp: { entry: [send(rules.resume), update(giveUp)], after: { again: 'stopping' } },
    },
  });
}

/** In each phase the Master counts replies. With one thread, it handles nothing else. */
function round(settings: MasterSettings) {
  const rules = masterRules(settings);
  return {
    ...(settings.hasOneThread ? { tags: 'blocking', meta: { awaits: isForTheMaster } } : {}),
    on: {
      SYNC: { guard: when(rules.isExpectedReply), actions: update(rules.count) },
      ...(settings.givesUp ? { patience: 'givingUp' } : {}),
    },
  } as const;
}

const sayAlive = [send(alive), setTimer(() => ALIVE)];
const awaitSilence = setTimer(() => SILENCE);

/** A simple standby treats silence as a crash. It repeats the other Master's resize to be safe. */
const standingBy = createStateConfig({
  entry: awaitSilence,
  on: {
    ALIVE: { actions: awaitSilence },
    resize: { actions: update(noteResize) },
    silence: [
      { guard: when(mustResize), target: 'stopping', actions: [fact(leads), ...sayAlive] },
      { target: 'normal', actions: [fact(leads), ...sayAlive] },
    ],
  },
});
