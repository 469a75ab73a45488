/**
 * Proxy state machine, from `Proxy(...)` to process exit.
 *
 *   made --> registering --> counting --> naming --> locating --> connecting --> sleeping --> idle
 *                            ^      |                                            3 s
 *                            +resting  0.1 s, 0.2 s, 0.4 s ...
 *
 *   idle --send, scatter, broadcast--> next --> sending --> next ...
 *                                       |  all are sent
 *                                       +--> answering --> idle        isend, iscatter, ibroadcast
 *                                       +--> recalling --> reading --> answering --> idle
 *
 * With rejoin enabled, a proxy whose peer list is 10 s old rereads Redis between `next` and
 * `sending`. Every exit goes through `leaving`, which removes the proxy's Redis entry.
 */
import type { AnyStateMachine } from 'xstate';
import {
  begin,
  call,
  chartOf,
  end,
  exit,
  fact,
  setTimer,
  update,
  when,
} from '../../kernel/chart.ts';
import type { Received } from '../zeromq/index.ts';
import * as answering from './answering.ts';
import * as calling from './calling.ts';
import { raised } from './errors.ts';
import * as joining from './joining.ts';
import { initialProxy, type Proxy } from './proxy.ts';
import * as reading from './reading.ts';
import * as rejoining from './rejoining.ts';
import { leaveRedis } from './redis-entries.ts';
import * as sockets from './sockets.ts';
import { connecting, endWith, interrupts, raise, starting } from './starting.ts';

interface Plain {
  readonly type: 'Proxy' | 'SIGTERM' | 'sent' | 'terminated' | 'lifetime';
  readonly from: string;
}

type Input =
  | Plain
  | answering.Exiting
  | sockets.Closing
  | Received
  | joining.Answer
  | calling.Sending
  | calling.Scattering
  | calling.Broadcasting
  | calling.Replying
  | calling.Forwarding
  | reading.Receiving
  | reading.ReceivingById;

const { createMachine } = chartOf<Proxy, Input>()('pause', 'sleep', 'silence', 'look');

const closes = [update(sockets.beginClose), begin(calling.operationOf)];

const idle = {
  on: {
    send: { target: 'beginning', actions: update(calling.beginSend) },
    isend: { target: 'beginning', actions: update(calling.beginSend) },
    scatter: { target: 'beginning', actions: update(calling.beginScatter) },
    iscatter: { target: 'beginning', actions: update(calling.beginScatter) },
    broadcast: [
      { guard: when(calling.isNoType), ...endWith(answering.dontRestart) },
      { target: 'beginning', actions: update(calling.beginBroadcast) },
    ],
    ibroadcast: [
      { guard: when(calling.isNoType), ...endWith(answering.dontRestart) },
      { target: 'beginning', actions: update(calling.beginBroadcast) },
    ],
    reply: [
      {
        guard: when(calling.hasNoSession),
        target: 'raising',
        actions: [
          update(calling.beginReply),
          update(answering.raises({ error: 'AttributeError' })),
        ],
      },
      { target: 'beginning', actions: update(calling.beginReply) },
    ],
    forward: [
      {
        guard: when(calling.hasNoSession),
        target: 'raising',
        actions: [
          update(calling.beginForward),
          update(answering.raises({ error: 'AttributeError' })),
        ],
      },
      { target: 'beginning', actions: update(calling.beginForward) },
    ],
    receive: { target: 'reading', actions: update(reading.beginReceive) },
    receive_by_id: [
      {
        guard: when(reading.refusesNone),
        target: 'raising',
        actions: [update(reading.beginById), update(answering.raises({ error: 'TypeError' }))],
      },
      { target: 'beginning', actions: update(reading.beginById) },
    ],
    close: [
      { guard: when(joining.isKnown), target: 'closing', actions: closes },
      { target: 'signingOff', actions: closes },
    ],
    exit: { target: 'leaving', actions: update(answering.endsAsAsked) },
  },
};

const sending = {
  beginning: {
    always: [
      {
        guard: when(answering.isOperation),
        target: 'next',
        actions: begin(calling.operationOf),
      },
      { target: 'next' },
    ],
  },
  next: {
    always: [
      { guard: when(calling.isToWait), target: 'recalling' },
      { guard: when(calling.hasSentAll), target: 'answering' },
      { guard: when(rejoining.isOfNoType), ...endWith(answering.dontRestart) },
      { guard: when(rejoining.isToLook), target: 'looking', actions: update(rejoining.isFresh) },
      { guard: when(rejoining.areTooFew), target: 'short' },
      { guard: when(calling.isForAll), target: 'sending' },
      {
        guard: when(rejoining.isToKeep),
        actions: [fact(rejoining.keeping), update(rejoining.keep)],
      },
      { guard: when(calling.raisesForStranger), ...raise(raised('DriverSendError')) },
      { guard: when(calling.isStranger), ...endWith(answering.dontRestart) },
      { guard: when(rejoining.hasKept), actions: update(rejoining.sendKept) },
      { target: 'sending' },
    ],
  },
  sending: {
    entry: call(calling.handOver),
    on: { sent: { target: 'next', actions: update(calling.countSent) } },
  },
  looking: {
    entry: call(rejoining.askWho),
    on: {
      ...interrupts,
      result: [
        { guard: when(joining.isError), ...raise({ error: 'ConnectionError' }) },
        {
          guard: when(joining.isLastType),
          target: 'connecting',
          actions: [update(rejoining.compare), setTimer(rejoining.lifetime)],
        },
        { target: 'looking', reenter: true, actions: update(rejoining.compare) },
      ],
    },
  },
  short: {
    after: {
      look: [
        { guard: when(rejoining.isOverdue), ...endWith(answering.stopTheJob) },
        { target: 'looking', actions: update(rejoining.lookAgain) },
      ],
    },
  },
};

const receiving = {
  recalling: {
    always: [
      {
        guard: when(reading.hasTooMany),
        target: 'raising',
        actions: [update(reading.loseTaken), update(answering.raises({ error: 'ValueError' }))],
      },
      { target: 'waiting', actions: update(reading.recall) },
    ],
  },
  waiting: { entry: fact(reading.awaits), always: 'reading' },
  reading: {
    always: [
      { guard: when(reading.hasAll), target: 'answering' },
      {
        guard: when(reading.listensNot),
        actions: [call(reading.listen), update(reading.isListening)],
      },
      {
        guard: when(reading.isTextWanted),
        target: 'raising',
        actions: [
          call(reading.readOn),
          update(reading.take),
          update(answering.raises({ error: 'AttributeError' })),
        ],
      },
      {
        guard: when(reading.hasNext),
        actions: [
          fact(reading.resumes),
          fact(reading.swallowed),
          call(reading.readOn),
          update(reading.take),
        ],
      },
      { guard: when(reading.isTimed), target: 'listening' },
    ],
  },
  /** Like `reading`, but with a timeout for each message. */
  listening: {
    on: { received: { target: 'reading', actions: update(reading.hold) } },
    after: {
      silence: [
        { guard: when(reading.isDeafened), target: 'reading', actions: update(reading.deafen) },
        { target: 'answering', actions: fact(reading.resumesAll) },
      ],
    },
  },
};

const ending = {
  answering: {
    always: [
      {
        guard: when(answering.isOperation),
        target: 'idle',
        actions: [end(answering.returned), call(answering.answer), update(answering.forgetCall)],
      },
      { target: 'idle', actions: [call(answering.answer), update(answering.forgetCall)] },
    ],
  },
  raising: {
    always: [
      {
        guard: when(answering.isOperation),
        actions: [end(answering.failed), update(answering.isNoOperation)],
      },
      {
        guard: when(answering.catches),
        target: 'idle',
        actions: [call(answering.exception), update(answering.forgetCall)],
      },
      endWith(answering.uncaught),
    ],
  },
  signingOff: { entry: call(leaveRedis), on: { result: 'closing' } },
  closing: {
    entry: call(sockets.closeSenders),
    on: {
      terminated: [
        { guard: when(sockets.areAllClosed), target: 'answering' },
        { actions: update(sockets.countClosed) },
      ],
    },
  },
  interrupted: { on: { result: 'leaving' } },
  leaving: {
    always: [{ guard: when(joining.isKnown), target: 'over' }, { target: 'unlisting' }],
  },
  unlisting: {
    entry: call(leaveRedis),
    on: { result: 'over' },
  },
  over: { entry: exit(answering.codeOf) },
};

/**
 * The cast is needed because a state machine's type is inferred from one literal, and this one has
 * several.
 */
export const proxyChart = (createMachine as unknown as (chart: object) => AnyStateMachine)({
  id: 'proxy',
  context: ({ input }: { readonly input: Parameters<typeof initialProxy>[0] }) =>
    initialProxy(input),
  initial: 'made',
  on: {
    received: { actions: update(reading.hold) },
    lifetime: { actions: update(rejoining.growOld) },
    SIGTERM: { target: '.leaving', actions: update(answering.terminated) },
  },
  states: { ...starting, connecting, idle, ...sending, ...receiving, ...ending },
});
