/**
 * ZeroMQ socket state machines. REQ and REP alternate between send and recv, and reject any other
 * call with `EFSM`:
 *
 *            send                               recv
 *   ready ---------> waiting          ready ---------> working
 *     ^     REQ         |               ^      REP        |
 *     +-----------------+               +-----------------+
 *            recv                               send
 *
 * The other types have the single state `open`, and send and receive in any order. A call blocks if
 * it finds no room or no message, and an `always` transition completes it as soon as possible.
 * Applications choose their own message types, so any input that is not named here is a message.
 */
import type { AnyStateMachine } from 'xstate';
import {
  call,
  chartOf,
  clearTimer,
  fact,
  note,
  reply,
  send,
  setTimer,
  update,
  when,
} from '../../kernel/chart.ts';
import type { PartInput } from '../../kernel/part.ts';
import * as connecting from './connecting.ts';
import * as ending from './ending.ts';
import type { Data } from './messages.ts';
import * as receiving from './receiving.ts';
import * as sending from './sending.ts';
import { newSocket, open, opensAtOnce, set, type Socket, type SocketType } from './socket.ts';
import * as topics from './topics.ts';

const { createMachine } = chartOf<Socket, Data>()();

/** XState cannot type the inputs that `*` matches. The rule functions declare their own types. */
const socketMachine = createMachine as unknown as (chart: object) => AnyStateMachine;

/** A socket has one timer of each name. */
const timer = (name: string) => () => ({ name, key: '' });

/** Prepends these actions to a transition's actions. */
function startingWith(...first: readonly object[]) {
  return <Transition extends { readonly actions: object }>(transition: Transition) => ({
    ...transition,
    actions: [...first, transition.actions].flat(),
  });
}

/** Flushes queued messages to the connections. */
const leave = [send(sending.outbox), update(sending.afterOutbox)];

/** Completes a pending `send` once there is room. Its message is sent or dropped. */
const write = {
  guard: when(sending.mayWrite),
  actions: [
    fact(sending.drops),
    call(sending.sent),
    send(sending.straight),
    update(sending.queue),
    clearTimer(timer('sndtimeo')),
  ],
};

/** Completes a pending `recv` with a message. */
const read = {
  guard: when(receiving.mayRead),
  actions: [
    fact(receiving.resumes),
    call(receiving.received),
    send(receiving.report),
    update(receiving.afterRead),
    clearTimer(timer('rcvtimeo')),
  ],
};

const onSend = [
  { guard: when(sending.isPart), actions: [update(sending.keepPart), call(sending.sayPart)] },
  { guard: when(sending.isImpossible), actions: call(sending.impossible) },
  { guard: when(sending.wouldBlock), actions: call(sending.tryAgain) },
  {
    guard: when(sending.isTimed),
    actions: [update(sending.write), setTimer(timer('sndtimeo'))],
  },
  { actions: update(sending.write) },
].map(startingWith(update(connecting.discardOldPipes)));

const findNothing = [fact(receiving.resumes), update(receiving.stop), call(receiving.nothingThere)];

const onRecv = [
  { guard: when(receiving.cannotRead), actions: call(receiving.noSuchCall) },
  { guard: when(receiving.hasSome), actions: update(receiving.read) },
  { guard: when(receiving.mustNotWait), actions: findNothing },
  {
    guard: when(receiving.isTimed),
    actions: [update(receiving.wait), fact(receiving.awaits), setTimer(timer('rcvtimeo'))],
  },
  { actions: [update(receiving.wait), fact(receiving.awaits)] },
];

const noSend = { actions: call(sending.wrongState) };

const noRecv = { actions: call(receiving.wrongState) };

/** Connection events. They also apply to a closed socket that still has messages to send. */
const breaks = {
  'link.up': { guard: when(connecting.isAwaited), actions: setTimer(connecting.retry) },
  'link.down': {
    actions: [
      fact(connecting.lost),
      update(topics.cancelAfterLinkDown),
      update(connecting.disconnect),
    ],
  },
  reconnect: { actions: [update(connecting.countTry), send(connecting.greetAgain)] },
  'zmtp.error': [
    {
      guard: when(connecting.triesAgain),
      actions: [note(connecting.monitored), setTimer(connecting.retryAt)],
    },
    { actions: [note(connecting.monitored), update(connecting.giveUp)] },
  ],
  'tcp.window': { actions: [update(sending.makeRoom), ...leave] },
  'tcp.fin': [
    {
      guard: when(connecting.isToRetry),
      actions: [setTimer(connecting.retryAt), update(connecting.finish)],
    },
    { actions: [fact(connecting.lostByFin), update(connecting.finish)] },
  ].map(startingWith(update(topics.cancelAfterFin))),
  linger: { actions: update(connecting.stopLingering) },
};

const stands = [
  reply(connecting.greetBack),
  update(connecting.connect),
  send(topics.subscribeAnew),
  ...leave,
];

const close = [
  fact(receiving.resumes),
  send(connecting.fins),
  update(connecting.close),
  clearTimer(timer('rcvtimeo')),
  clearTimer(timer('sndtimeo')),
];

const disconnect = [send(connecting.finTo), update(connecting.disconnectFrom)];

/** Transitions of every open socket, in any state. */
const always = {
  ...breaks,
  'zmtp.ready': [
    { guard: when(connecting.isRefused), actions: reply(connecting.refuse) },
    {
      guard: when(connecting.isInvalidPeer),
      actions: [reply(connecting.hangUp), update(connecting.giveUp)],
    },
    { actions: stands },
  ],
  'zmtp.subscribe': { actions: update(topics.follow) },
  'zmtp.cancel': { actions: update(topics.unfollow) },
  connect: { actions: [update(connecting.connectAlso), send(connecting.greetOne)] },
  disconnect: [
    {
      guard: when(connecting.needsLingerTimer),
      actions: [...disconnect, setTimer(connecting.lingerTimer)],
    },
    { actions: disconnect },
  ],
  subscribe: { actions: [send(topics.tellSubscribed), update(topics.subscribe)] },
  unsubscribe: { actions: [send(topics.tellCancelled), update(topics.unsubscribe)] },
  rcvtimeo: {
    actions: [fact(receiving.resumes), call(receiving.timedOut), update(receiving.stop)],
  },
  sndtimeo: { actions: [call(sending.timedOut), update(sending.stop)] },
  close: [
    {
      guard: when(connecting.lingersForAWhile),
      target: 'closed',
      actions: [...close, setTimer(timer('linger'))],
    },
    { target: 'closed', actions: close },
  ],
  term: {
    target: 'ending',
    actions: [
      fact(receiving.resumes),
      call(ending.interrupt),
      update(ending.end),
      clearTimer(timer('rcvtimeo')),
      clearTimer(timer('sndtimeo')),
    ],
  },
  '*': { actions: update(receiving.arrive) },
};

/** While the context terminates, every call fails until the program closes the socket. */
const over = {
  on: {
    ...always,
    send: { actions: call(ending.refuseSend) },
    recv: { actions: call(ending.refuseRecv) },
  },
};

/**
 * A closed socket still sends its queued messages (`LINGER`), and context termination waits for
 * that.
 */
const closedThenOpen = (first: string) => ({
  always: [
    {
      guard: when(opensAtOnce),
      target: first,
      actions: [update(open), send(connecting.greet)],
    },
    { guard: when(ending.isOver), actions: [call(ending.terminated), update(ending.forget)] },
  ],
  on: {
    ...breaks,
    open: { target: first, actions: [update(set), update(open), send(connecting.greet)] },
    'zmtp.ready': [
      { guard: when(connecting.isBack), actions: stands },
      { actions: reply(connecting.refuseClosed) },
    ],
    send: { actions: call(ending.refuseClosedSend) },
    recv: { actions: call(ending.refuseClosedRecv) },
    term: { actions: update(ending.end) },
  },
});

type States = Readonly<Record<string, object>>;

/** An instance gets its options when it is opened, so `simplified` is part of the state machine. */
function createCharts(states: States) {
  return { full: socketOf(states, false), simplified: socketOf(states, true) };
}

function socketOf(states: States, simplified: boolean): AnyStateMachine {
  const [first = ''] = Object.keys(states);
  return socketMachine({
    id: 'socket',
    context: ({ input }: { readonly input: PartInput }) => newSocket(input, simplified),
    initial: 'closed',
    states: { ...states, ending: over, closed: closedThenOpen(first) },
  });
}

const request = createCharts({
  ready: {
    always: {
      ...write,
      target: 'waiting',
      actions: [update(receiving.forgetReplies), ...write.actions],
    },
    on: { ...always, send: onSend, recv: noRecv },
  },
  waiting: {
    always: { ...read, target: 'ready' },
    on: {
      ...always,
      send: [
        { guard: when(receiving.isStrict), ...noSend },
        // `REQ_RELAXED` abandons the pending reply, even if there is no room for the new request.
        ...onSend.map((transition) => ({ ...transition, target: 'ready' })),
      ],
      recv: onRecv,
    },
  },
});

const response = createCharts({
  ready: {
    always: { ...read, target: 'working' },
    on: { ...always, send: noSend, recv: onRecv },
  },
  working: {
    always: { ...write, target: 'ready' },
    on: { ...always, send: onSend, recv: noRecv },
  },
});

const free = createCharts({
  open: { always: [write, read], on: { ...always, send: onSend, recv: onRecv } },
});

const speak = [send(topics.speak), update(topics.hasSpoken)];
const discard = [send(topics.reportDiscarded), update(topics.discardUnsubscribed)];

const subscriber = createCharts({
  open: {
    always: [
      { guard: when(topics.isToSpeak), actions: speak },
      { guard: when(topics.mustDiscard), actions: discard },
      write,
      read,
    ],
    on: {
      ...always,
      send: onSend,
      recv: [
        { guard: when(topics.findsOnlyUnsubscribed), actions: [...discard, ...findNothing] },
        ...onRecv,
      ].map(startingWith(...speak)),
    },
  },
});

/** All sockets of a kind share one state machine, and get their type and options as input. */
export function socketChart(type: SocketType, model: 'full' | 'simplified'): AnyStateMachine {
  if (type === 'REQ') return request[model];
  if (type === 'REP') return response[model];
  return type === 'SUB' ? subscriber[model] : free[model];
}
