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
  defineMachine,
  clearTimer,
  forward,
  reply,
  send,
  setTimer,
  update,
  when,
} from '../../../../sim-core/kernel/parts/machine.ts';
import type {
  CheckPredecessor,
  FindSuccessor,
  LinkChange,
  Neighbours,
  Notify,
  Successor,
} from './hive-messages.ts';
import type { Received, Reply } from './messages.ts';
import * as rules from './ring-rules.ts';

export interface RingSettings extends rules.RingOptions {
  /**
   * True if a new node fetches its entries before it announces itself, as in version 2 of quasardb
   * (wrpme's later name).
   */
  readonly copiesFirst: boolean;
  /** True if the node will be stopped during the run. */
  readonly leaves: boolean;
}

type Message = FindSuccessor | Successor | Notify | CheckPredecessor | Neighbours;
type Input =
  | Received<Message>
  | Received<Reply>
  | LinkChange
  | { readonly type: 'join' | 'search' | 'check' | 'leave' }
  | { readonly type: 'migrated' };

const ring = defineMachine<rules.Ring, Input>()();

const LEAVE = { name: 'leave', key: '' } as const;
const JOIN = { name: 'join', key: '' } as const;
const SEARCH = { name: 'search', key: '' } as const;
const CHECK = { name: 'check', key: '' } as const;

const awaitCheck = setTimer(() => CHECK);
const placed = call(rules.placed);

/** "Each node periodically checks the validity of its successor and predecessor." */
const probe = [
  send(rules.notifySuccessor),
  send(rules.checkPredecessor),
  send(rules.checkLost),
  update(rules.awaitReplies),
  awaitCheck,
];

export function ringMachine(settings: RingSettings) {
  const isNewcomer = settings.contact !== null;
  return ring.createMachine({
    id: 'ring',
    context: ({ input }) => rules.initialRing(settings, input),
    initial: 'waiting',
    entry: settings.leaves ? setTimer(() => LEAVE) : [],
    // "Removing" a node means stopping its daemon. No other node is notified.
    on: {
      leave: '.parted',
      ...(!settings.byMajority && { 'link.up': { actions: send(rules.probeAgain) } }),
    },
    states: {
      waiting: isNewcomer ? newcomer : founder,
      joining: joining(settings),
      ...(settings.copiesFirst ? { copying } : {}),
      stabilizing,
      migrating,
      stable,
      unstable,
      parted: { entry: [clearTimer(() => CHECK), call(rules.stopped)], on: { 'link.up': {} } },
    },
  });
}

/** Waits until the daemon is started. */
const newcomer = ring.createStateConfig({
  entry: setTimer(() => JOIN),
  exit: clearTimer(() => JOIN),
  always: { guard: when(rules.mustRejoin), target: 'joining' },
  on: { join: 'joining' },
});

const founder = ring.createStateConfig({
  always: [
    { guard: when(rules.mustRejoin), target: 'joining' },
    { target: 'stable', actions: [placed, awaitCheck] },
  ],
});

function joining({ copiesFirst, contact, byMajority }: RingSettings) {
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
        { ...again, actions: update(rules.nextContact) },
      ],
      // A node that has just started may have no connection yet, so its first lookup was lost.
      'link.up': { guard: when(rules.isContact), ...again },
      successor: [
        { guard: when(rules.isIdTaken), target: 'parted' },
        { target: copiesFirst ? 'copying' : 'stabilizing', actions: update(rules.join) },
      ],
      find_successor: { actions: reply(rules.unstable) },
      reply: { guard: when(rules.mustWait), actions: update(rules.markAlive) },
      ...(!byMajority && {
        notify: { actions: update(rules.keepContact) },
        check_predecessor: { actions: update(rules.keepContact) },
      }),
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
      { guard: when(rules.isIdTaken), target: 'parted' },
      {
        guard: when(rules.hasCloserSuccessor),
        target: 'stabilizing',
        reenter: true,
        actions: update(rules.stabilize),
      },
      {
        guard: when(rules.findsPredecessor),
        target: 'migrating',
        actions: update(rules.adoptNeighbours),
      },
    ],
    // The ring did not notice this node's crash, so its old predecessor still notifies it.
    notify: { target: 'migrating', actions: [reply(rules.neighbours), update(rules.notify)] },
    check_predecessor: { actions: reply(rules.neighbours) },
    find_successor: { actions: reply(rules.unstable) },
  },
});

/** Transitions of a ring member. It replies to its neighbours and adopts closer ones. */
function inRing<const Target extends string>(onChange: Target) {
  const changed = [placed, awaitCheck];
  return {
    find_successor: [
      { guard: when(rules.knowsSuccessor), actions: reply(rules.replyWithSuccessor) },
      { actions: forward(rules.forwardLookup) },
    ],
    notify: [
      {
        guard: when(rules.isBetterPredecessor),
        target: onChange,
        actions: [reply(rules.neighbours), update(rules.notify), ...changed],
      },
      { actions: [reply(rules.neighbours), update(rules.markAlive)] },
    ],
    check_predecessor: [
      {
        guard: when(rules.isBetterSuccessor),
        target: onChange,
        actions: [reply(rules.neighbours), update(rules.adoptSuccessor), ...changed],
      },
      { actions: [reply(rules.neighbours), update(rules.markAlive)] },
    ],
    neighbours: [
      {
        guard: when(rules.hasCloserSuccessor),
        target: onChange,
        actions: [update(rules.stabilize), send(rules.notifySuccessor), ...changed],
      },
      {
        guard: when(rules.changesSuccessors),
        actions: [update(rules.updateSuccessors), ...changed],
      },
      { actions: update(rules.markAlive) },
    ],
  } as const;
}

/** A node that loses a neighbour continues with the next. */
const loses = {
  guard: when(rules.isAnySilent),
  target: 'unstable',
  actions: [update(rules.dropSilent), placed, ...probe],
} as const;

const migrating = ring.createStateConfig({
  entry: [placed, send(rules.checkPredecessor), call(rules.pull), awaitCheck],
  on: {
    ...inRing('migrating'),
    check: [{ ...loses, target: 'migrating' }, { actions: probe }],
    migrated: [
      { guard: when(rules.hasNeighbours), target: 'stable', actions: call(rules.stabilized) },
      { target: 'unstable' },
    ],
  },
});

const stable = ring.createStateConfig({
  on: {
    ...inRing('unstable'),
    check: [loses, { actions: [...probe, call(rules.stabilized)] }],
  },
});

const unstable = ring.createStateConfig({
  on: {
    ...inRing('unstable'),
    check: [
      loses,
      {
        guard: when(rules.hasNeighbours),
        target: 'stable',
        actions: [...probe, call(rules.stabilized)],
      },
      { actions: probe },
    ],
  },
});
