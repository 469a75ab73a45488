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
  defineMachine,
  clearTimer,
  fact,
  note,
  reply,
  send,
  setTimer,
  update,
  when,
} from '../../../sim-core/kernel/parts/machine.ts';
import type { PartInput } from '../../../sim-core/kernel/parts/part.ts';
import * as connecting from './connecting.ts';
import * as ending from './termination.ts';
import type { DataMessage } from './messages.ts';
import * as receiving from './receiving.ts';
import * as sending from './sending.ts';
import {
  newSocket,
  open,
  opensAtOnce,
  setOptions,
  type Socket,
  type SocketType,
} from './socket.ts';
import * as topics from './topics.ts';

const { createMachine } = defineMachine<Socket, DataMessage>()();

/** XState cannot type the inputs that `*` matches. The rule functions declare their own types. */
const socketMachine = createMachine as unknown as (config: object) => AnyStateMachine;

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
const flush = [send(sending.flushQueues), update(sending.afterFlush)];

/** Completes a pending `send` once there is room. Its message is sent or dropped. */
const write = {
  guard: when(sending.canWrite),
  actions: [
    fact(sending.drops),
    call(sending.sent),
    send(sending.sendImmediately),
    update(sending.enqueue),
    clearTimer(timer('sndtimeo')),
  ],
};

/** Completes a pending `recv` with a message. */
const read = {
  guard: when(receiving.canRead),
  actions: [
    fact(receiving.resumes),
    call(receiving.received),
    send(receiving.sendWindowUpdate),
    update(receiving.afterRead),
    clearTimer(timer('rcvtimeo')),
  ],
};

const onSend = [
  {
    guard: when(sending.isPartial),
    actions: [update(sending.bufferFrames), call(sending.acknowledgeFrames)],
  },
  { guard: when(sending.isUnroutable), actions: call(sending.failUnroutable) },
  { guard: when(sending.wouldBlock), actions: call(sending.failWouldBlock) },
  {
    guard: when(sending.blocksWithTimeout),
    actions: [update(sending.write), setTimer(timer('sndtimeo'))],
  },
  { actions: update(sending.write) },
].map(startingWith(update(connecting.discardOldPipes)));

const returnNoMessage = [
  fact(receiving.resumes),
  update(receiving.stop),
  call(receiving.failWouldBlock),
];

const onRecv = [
  { guard: when(receiving.cannotRead), actions: call(receiving.failUnsupported) },
  { guard: when(receiving.hasMessage), actions: update(receiving.read) },
  { guard: when(receiving.isNonBlocking), actions: returnNoMessage },
  {
    guard: when(receiving.hasTimeout),
    actions: [update(receiving.wait), fact(receiving.awaits), setTimer(timer('rcvtimeo'))],
  },
  { actions: [update(receiving.wait), fact(receiving.awaits)] },
];

const noSend = { actions: call(sending.failWrongState) };

const noRecv = { actions: call(receiving.failWrongState) };

/** Connection events. They also apply to a closed socket that still has messages to send. */
const connectionEvents = {
  'link.up': {
    guard: when(connecting.isWaitingForPeer),
    actions: setTimer(connecting.reconnectTimer),
  },
  'link.down': {
    actions: [
      fact(connecting.droppedByLinkDown),
      update(topics.cancelAfterLinkDown),
      update(connecting.disconnect),
    ],
  },
  reconnect: { actions: [update(connecting.countAttempt), send(connecting.greetAgain)] },
  'zmtp.error': [
    {
      guard: when(connecting.isRetryable),
      actions: [
        note(connecting.describeMonitorEvent),
        setTimer(connecting.reconnectTimerForSender),
      ],
    },
    { actions: [note(connecting.describeMonitorEvent), update(connecting.giveUp)] },
  ],
  'tcp.window': { actions: [update(sending.makeRoom), ...flush] },
  'tcp.fin': [
    {
      guard: when(connecting.shouldReconnect),
      actions: [setTimer(connecting.reconnectTimerForSender), update(connecting.handleFin)],
    },
    { actions: [fact(connecting.droppedByFin), update(connecting.handleFin)] },
  ].map(startingWith(update(topics.cancelAfterFin))),
  linger: { actions: update(connecting.stopLingering) },
};

const establish = [
  reply(connecting.greetBack),
  update(connecting.connect),
  send(topics.resubscribe),
  ...flush,
];

const close = [
  fact(receiving.resumes),
  send(connecting.sendFins),
  update(connecting.close),
  clearTimer(timer('rcvtimeo')),
  clearTimer(timer('sndtimeo')),
];

const disconnect = [send(connecting.sendFinTo), update(connecting.disconnectFrom)];

/** Transitions of every open socket, in any state. */
const always = {
  ...connectionEvents,
  'zmtp.ready': [
    { guard: when(connecting.shouldReject), actions: reply(connecting.rejectGreeting) },
    {
      guard: when(connecting.isInvalidPeer),
      actions: [reply(connecting.hangUp), update(connecting.giveUp)],
    },
    { actions: establish },
  ],
  'zmtp.subscribe': { actions: update(topics.addSubscription) },
  connect: { actions: [update(connecting.addConnection), send(connecting.greetOne)] },
  disconnect: [
    {
      guard: when(connecting.needsLingerTimer),
      actions: [...disconnect, setTimer(connecting.lingerTimer)],
    },
    { actions: disconnect },
  ],
  rcvtimeo: {
    actions: [fact(receiving.resumes), call(receiving.timedOut), update(receiving.stop)],
  },
  sndtimeo: { actions: [call(sending.timedOut), update(sending.stop)] },
  close: [
    {
      guard: when(connecting.hasTimedLinger),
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
      update(ending.beginTermination),
      clearTimer(timer('rcvtimeo')),
      clearTimer(timer('sndtimeo')),
    ],
  },
  '*': { actions: update(receiving.arrive) },
};

/** While the context terminates, every call fails until the program closes the socket. */
const terminating = {
  on: {
    ...always,
    send: { actions: call(ending.rejectSend) },
    recv: { actions: call(ending.rejectRecv) },
  },
};

/**
 * A closed socket still sends its queued messages (`LINGER`), and context termination waits for
 * that.
 */
const closedState = (first: string) => ({
  always: [
    {
      guard: when(opensAtOnce),
      target: first,
      actions: [update(open), send(connecting.greet)],
    },
    {
      guard: when(ending.isTerminated),
      actions: [call(ending.terminated), update(ending.clearTerminator)],
    },
  ],
  on: {
    ...connectionEvents,
    open: { target: first, actions: [update(setOptions), update(open), send(connecting.greet)] },
    'zmtp.ready': [
      { guard: when(connecting.isGreetingReply), actions: establish },
      { actions: reply(connecting.refuseConnection) },
    ],
    send: { actions: call(ending.rejectClosedSend) },
    recv: { actions: call(ending.rejectClosedRecv) },
    term: { actions: update(ending.beginTermination) },
  },
});

type States = Readonly<Record<string, object>>;

/**
 * Creates a full and a simplified state machine. `simplified` cannot be an option, because a socket
 * instance gets its options only when it is opened.
 */
function createMachines(states: States) {
  return {
    full: createSocketMachine(states, false),
    simplified: createSocketMachine(states, true),
  };
}

function createSocketMachine(states: States, simplified: boolean): AnyStateMachine {
  const [first = ''] = Object.keys(states);
  return socketMachine({
    id: 'socket',
    context: ({ input }: { readonly input: PartInput }) => newSocket(input, simplified),
    initial: 'closed',
    states: { ...states, ending: terminating, closed: closedState(first) },
  });
}

const request = createMachines({
  ready: {
    always: {
      ...write,
      target: 'waiting',
      actions: [update(receiving.discardReplies), ...write.actions],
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

const response = createMachines({
  ready: {
    always: { ...read, target: 'working' },
    on: { ...always, send: noSend, recv: onRecv },
  },
  working: {
    always: { ...write, target: 'ready' },
    on: { ...always, send: onSend, recv: noRecv },
  },
});

const unordered = createMachines({
  open: { always: [write, read], on: { ...always, send: onSend, recv: onRecv } },
});

const announce = [send(topics.announceSubscriptions), update(topics.markAnnounced)];

const subscriber = createMachines({
  open: {
    always: [{ guard: when(topics.mustAnnounce), actions: announce }, write, read],
    on: {
      ...always,
      send: onSend,
      recv: onRecv.map(startingWith(...announce)),
    },
  },
});

/** All sockets of a kind share one state machine, and get their type and options as input. */
export function getSocketMachine(type: SocketType, model: 'full' | 'simplified'): AnyStateMachine {
  if (type === 'REQ') return request[model];
  if (type === 'REP') return response[model];
  return type === 'SUB' ? subscriber[model] : unordered[model];
}
