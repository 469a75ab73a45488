/**
 * Ring membership state machine. It tracks a `wrpmed` node's predecessor and successors with
 * Chord's procedures, under the manual's conditions. The rules are in `ring-rules.ts`, and the
 * node's `store` part holds the entries.
 *
 *           join             successor             neighbours             migrated
 *   waiting ----> joining -----------> stabilizing -----------> migrating ---------> stable
 *      |             |                                                               |   ^
 *      |             +--> parted    its id is taken       a neighbour is gone, or    |   | all are
 *      |                                                  there is a better one      v   | in place
 *      +--> stable    a founder                                                    unstable
 *
 * With `copiesFirst`, a `copying` state comes between `joining` and `stabilizing`. The new node
 * then has its entries before other nodes know about it.
 *
 * A stopped node also moves to `parted`, from any state, and notifies no other node.
 *
 * Every check probes both neighbours. A neighbour that has not replied by the next check is lost.
 * The interval between checks grows while nothing changes.
 */
import {
  call,
  chartOf,
  clearTimer,
  forward,
  reply,
  send,
  setTimer,
  update,
  when,
} from '../../kernel/chart.ts';
import type {
  CheckPredecessor,
  FindSuccessor,
  LinkChange,
  Neighbours,
  Notify,
  Successor,
} from './hive-messages.ts';
import type { Answerable, Reply } from './messages.ts';
import * as rules from './ring-rules.ts';

export interface RingSettings extends rules.RingOptions {
  /** True if a new node fetches its entries before it announces itself (quasardb 2). */
  readonly copiesFirst: boolean;
  /** True if the node will be stopped during the run. */
  readonly leaves: boolean;
}

type Message = FindSuccessor | Successor | Notify | CheckPredecessor | Neighbours;
type Input =
  | Answerable<Message>
  | Answerable<Reply>
  | LinkChange
  | { readonly type: 'join' | 'search' | 'check' | 'leave' }
  | { readonly type: 'migrated' };

const ring = chartOf<rules.Ring, Input>()();

const LEAVE = { name: 'leave', key: '' } as const;
const JOIN = { name: 'join', key: '' } as const;
const SEARCH = { name: 'search', key: '' } as const;
const CHECK = { name: 'check', key: '' } as const;

const awaitCheck = setTimer(() => CHECK);
const placed = call(rules.placed);

/** "Each node periodically checks the validity of its successor and predecessor." */
const ask = [
  send(rules.notifySuccessor),
  send(rules.checkPredecessor),
  send(rules.checkLost),
  update(rules.awaitAnswers),
  awaitCheck,
];

export function ringChart(settings: RingSettings) {
  const isNewcomer = settings.contact !== null;
  return ring.createMachine({
    id: 'ring',
    context: ({ input }) => rules.initialRing(settings, input),
    initial: 'waiting',
    entry: settings.leaves ? setTimer(() => LEAVE) : [],
    // "Removing" a node means stopping its daemon. No other node is notified.
    on: { leave: '.parted' },
    states: {
      waiting: isNewcomer ? newcomer : founder,
      joining: joining(settings),
      ...(settings.copiesFirst ? { copying } : {}),
      stabilizing,
      migrating,
      stable,
      unstable,
      parted: { entry: [clearTimer(() => CHECK), call(rules.stopped)] },
    },
  });
}

/** Waits until the daemon is started. */
const newcomer = ring.createStateConfig({
  entry: setTimer(() => JOIN),
  exit: clearTimer(() => JOIN),
  always: { guard: when(rules.mustReturn), target: 'joining' },
  on: { join: 'joining' },
});

const founder = ring.createStateConfig({
  always: [
    { guard: when(rules.mustReturn), target: 'joining' },
    { target: 'stable', actions: [placed, awaitCheck] },
  ],
});

function joining({ copiesFirst, contact }: RingSettings) {
  // A founder that finds no other node starts the ring again, and the others will find it.
  const alone = {
    guard: when(rules.isLastContact),
    target: 'stable',
    actions: [placed, awaitCheck],
  };
  const again = { target: 'joining', reenter: true } as const;
  return ring.createStateConfig({
    entry: [send(rules.findOwnSuccessor), awaitCheck],
    exit: clearTimer(() => CHECK),
    on: {
      check: [
        ...(contact === null ? [alone] : []),
        { ...again, actions: update(rules.askAnother) },
      ],
      // A node that has just started may have no connection yet, so its first lookup was lost.
      'link.up': { guard: when(rules.isContact), ...again },
      successor: [
        { guard: when(rules.isTaken), target: 'parted' },
        { target: copiesFirst ? 'copying' : 'stabilizing', actions: update(rules.join) },
      ],
      find_successor: { actions: reply(rules.unstable) },
      reply: { guard: when(rules.mustWait), actions: update(rules.notice) },
    },
  });
}

const copying = ring.createStateConfig({
  entry: [call(rules.copy), setTimer(() => SEARCH)],
  exit: clearTimer(() => SEARCH),
  on: {
    search: 'joining',
    migrated: 'stabilizing',
    find_successor: { actions: reply(rules.unstable) },
  },
});

const stabilizing = ring.createStateConfig({
  entry: [send(rules.notifySuccessor), setTimer(() => SEARCH)],
  exit: clearTimer(() => SEARCH),
  on: {
    search: 'joining',
    neighbours: [
      // Another node with the same id joined first.
      { guard: when(rules.isTaken), target: 'parted' },
      {
        guard: when(rules.bringsCloser),
        target: 'stabilizing',
        reenter: true,
        actions: update(rules.stabilize),
      },
      {
        guard: when(rules.findsPredecessor),
        target: 'migrating',
        actions: update(rules.takePlace),
      },
    ],
    // The ring did not notice this node's crash, so its old predecessor still notifies it.
    notify: { target: 'migrating', actions: [reply(rules.neighbours), update(rules.notify)] },
    check_predecessor: { actions: reply(rules.neighbours) },
    find_successor: { actions: reply(rules.unstable) },
  },
});

/** Transitions of a ring member. It replies to its neighbours and adopts closer ones. */
function inRing<const News extends string>(news: News) {
  const changed = [placed, awaitCheck];
  return {
    find_successor: [
      { guard: when(rules.knowsSuccessor), actions: reply(rules.successorOf) },
      { actions: forward(rules.passOn) },
    ],
    notify: [
      {
        guard: when(rules.isBetterPredecessor),
        target: news,
        actions: [reply(rules.neighbours), update(rules.notify), ...changed],
      },
      { actions: [reply(rules.neighbours), update(rules.notice)] },
    ],
    check_predecessor: [
      {
        guard: when(rules.isBetterSuccessor),
        target: news,
        actions: [reply(rules.neighbours), update(rules.follow), ...changed],
      },
      { actions: [reply(rules.neighbours), update(rules.notice)] },
    ],
    neighbours: [
      {
        guard: when(rules.bringsCloser),
        target: news,
        actions: [update(rules.stabilize), send(rules.notifySuccessor), ...changed],
      },
      { guard: when(rules.namesOthers), actions: [update(rules.remember), ...changed] },
      { actions: update(rules.notice) },
    ],
  } as const;
}

/** A node that loses a neighbour continues with the next. */
const loses = {
  guard: when(rules.isAnySilent),
  target: 'unstable',
  actions: [update(rules.lose), placed, ...ask],
} as const;

const migrating = ring.createStateConfig({
  entry: [placed, send(rules.checkPredecessor), call(rules.pull), awaitCheck],
  on: {
    ...inRing('migrating'),
    check: [{ ...loses, target: 'migrating' }, { actions: ask }],
    migrated: [
      { guard: when(rules.isInPlace), target: 'stable', actions: call(rules.stabilized) },
      { target: 'unstable' },
    ],
  },
});

const stable = ring.createStateConfig({
  on: {
    ...inRing('unstable'),
    check: [loses, { actions: [...ask, call(rules.stabilized)] }],
  },
});

const unstable = ring.createStateConfig({
  on: {
    ...inRing('unstable'),
    check: [
      loses,
      { guard: when(rules.isInPlace), target: 'stable', actions: [...ask, call(rules.stabilized)] },
      { actions: ask },
    ],
  },
});
