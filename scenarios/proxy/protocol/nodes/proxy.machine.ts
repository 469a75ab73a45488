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
  defineMachine,
  end,
  exit,
  fact,
  setTimer,
  update,
  when,
} from '../../../../sim-core/kernel/parts/machine.ts';
import type { Received } from '../../../shared/zeromq/index.ts';
import * as answering from './results.ts';
import * as calling from './calling.ts';
import { maroException } from './errors.ts';
import * as joining from './joining.ts';
import { initialProxy, type Proxy } from './proxy.ts';
import * as reading from './reading.ts';
import * as rejoining from './rejoining.ts';
import { leaveRedis } from './redis-entries.ts';
import * as sockets from './sockets.ts';
import { connecting, endWith, interrupts, raise, starting } from './starting.ts';

interface SimpleInput {
  readonly type: 'Proxy' | 'SIGTERM' | 'sent' | 'terminated' | 'lifetime';
  readonly from: string;
}

type Input =
  | SimpleInput
  | answering.ExitCall
  | sockets.CloseCall
  | Received
  | joining.RedisReply
  | calling.SendCall
  | calling.ScatterCall
  | calling.BroadcastCall
  | calling.ReplyCall
  | reading.ReceiveCall
  | reading.ReceiveByIdCall;

const { createMachine } = defineMachine<Proxy, Input>()('pause', 'sleep', 'silence', 'look');

const closes = [update(sockets.beginClose), begin(calling.toOperation)];

const idle = {
  on: {
    send: { target: 'beginning', actions: update(calling.beginSend) },
    isend: { target: 'beginning', actions: update(calling.beginSend) },
    scatter: { target: 'beginning', actions: update(calling.beginScatter) },
    iscatter: { target: 'beginning', actions: update(calling.beginScatter) },
    broadcast: [
      { guard: when(calling.isUnknownType), ...endWith(answering.exitWithoutRestart) },
      { target: 'beginning', actions: update(calling.beginBroadcast) },
    ],
    ibroadcast: [
      { guard: when(calling.isUnknownType), ...endWith(answering.exitWithoutRestart) },
      { target: 'beginning', actions: update(calling.beginBroadcast) },
    ],
    reply: [
      {
        guard: when(calling.hasNoSession),
        target: 'raising',
        actions: [
          update(calling.beginReply),
          update(answering.setException({ error: 'AttributeError' })),
        ],
      },
      { target: 'beginning', actions: update(calling.beginReply) },
    ],
    receive: { target: 'reading', actions: update(reading.beginReceive) },
    receive_by_id: [
      {
        guard: when(reading.rejectsNone),
        target: 'raising',
        actions: [
          update(reading.beginById),
          update(answering.setException({ error: 'TypeError' })),
        ],
      },
      { target: 'beginning', actions: update(reading.beginById) },
    ],
    close: [
      { guard: when(joining.hasKnownPeers), target: 'closing', actions: closes },
      { target: 'signingOff', actions: closes },
    ],
    exit: { target: 'leaving', actions: update(answering.exitWithCode) },
  },
};

const sending = {
  beginning: {
    always: [
      {
        guard: when(answering.isOperation),
        target: 'next',
        actions: begin(calling.toOperation),
      },
      { target: 'next' },
    ],
  },
  next: {
    always: [
      { guard: when(calling.shouldWait), target: 'recalling' },
      { guard: when(calling.hasSentAll), target: 'answering' },
      { guard: when(rejoining.hasUnknownType), ...endWith(answering.exitWithoutRestart) },
      {
        guard: when(rejoining.shouldRefresh),
        target: 'looking',
        actions: update(rejoining.beginRefresh),
      },
      { guard: when(rejoining.hasTooFewPeers), target: 'short' },
      { guard: when(calling.isBroadcast), target: 'sending' },
      {
        guard: when(rejoining.isPeerAway),
        actions: [fact(rejoining.reportUnsent), update(rejoining.cacheOrDrop)],
      },
      { guard: when(calling.raisesForUnknownPeer), ...raise(maroException('DriverSendError')) },
      { guard: when(calling.isUnknownPeer), ...endWith(answering.exitWithoutRestart) },
      { guard: when(rejoining.hasCached), actions: update(rejoining.sendCached) },
      { target: 'sending' },
    ],
  },
  sending: {
    entry: call(calling.sendToSocket),
    on: { sent: { target: 'next', actions: update(calling.countSent) } },
  },
  looking: {
    entry: call(rejoining.requestPeers),
    on: {
      ...interrupts,
      result: [
        { guard: when(joining.isError), ...raise({ error: 'ConnectionError' }) },
        {
          guard: when(joining.isLastType),
          target: 'connecting',
          actions: [update(rejoining.updatePeers), setTimer(rejoining.lifetime)],
        },
        { target: 'looking', reenter: true, actions: update(rejoining.updatePeers) },
      ],
    },
  },
  short: {
    after: {
      look: [
        { guard: when(rejoining.isOverdue), ...endWith(answering.exitAndStopJob) },
        { target: 'looking', actions: update(rejoining.retryRefresh) },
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
        actions: [
          update(reading.discardTaken),
          update(answering.setException({ error: 'ValueError' })),
        ],
      },
      { target: 'waiting', actions: update(reading.takeFromCache) },
    ],
  },
  waiting: { entry: fact(reading.awaits), always: 'reading' },
  reading: {
    always: [
      { guard: when(reading.hasAll), target: 'answering' },
      {
        guard: when(reading.isNotListening),
        actions: [call(reading.listen), update(reading.markListening)],
      },
      {
        guard: when(reading.failsOnStringId),
        target: 'raising',
        actions: [
          call(reading.readNext),
          update(reading.take),
          update(answering.setException({ error: 'AttributeError' })),
        ],
      },
      {
        guard: when(reading.hasNext),
        actions: [
          fact(reading.resumes),
          fact(reading.reportSwallowed),
          call(reading.readNext),
          update(reading.take),
        ],
      },
      { guard: when(reading.hasTimeout), target: 'listening' },
    ],
  },
  /** Like `reading`, but with a timeout for each message. */
  listening: {
    on: { received: { target: 'reading', actions: update(reading.bufferMessage) } },
    after: {
      silence: [
        {
          guard: when(reading.blocksOnTimeout),
          target: 'reading',
          actions: update(reading.ignoreUnicast),
        },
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
        actions: [
          end(answering.okOutcome),
          call(answering.returnResult),
          update(answering.forgetCall),
        ],
      },
      { target: 'idle', actions: [call(answering.returnResult), update(answering.forgetCall)] },
    ],
  },
  raising: {
    always: [
      {
        guard: when(answering.isOperation),
        actions: [end(answering.failOutcome), update(answering.endOperation)],
      },
      {
        guard: when(answering.catchesExceptions),
        target: 'idle',
        actions: [call(answering.returnException), update(answering.forgetCall)],
      },
      endWith(answering.exitOnException),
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
    always: [{ guard: when(joining.hasKnownPeers), target: 'over' }, { target: 'unlisting' }],
  },
  unlisting: {
    entry: call(leaveRedis),
    on: { result: 'over' },
  },
  over: { entry: exit(answering.getExitCode) },
};

/**
 * The cast is needed because XState infers a machine's type from a single literal, and this machine
 * is assembled from several.
 */
export const proxyMachine = (createMachine as unknown as (config: object) => AnyStateMachine)({
  id: 'proxy',
  context: ({ input }: { readonly input: Parameters<typeof initialProxy>[0] }) =>
    initialProxy(input),
  initial: 'made',
  on: {
    received: { actions: update(reading.bufferMessage) },
    lifetime: { actions: update(rejoining.markStale) },
    SIGTERM: { target: '.leaving', actions: update(answering.exitOnSignal) },
  },
  states: { ...starting, connecting, idle, ...sending, ...receiving, ...ending },
});
