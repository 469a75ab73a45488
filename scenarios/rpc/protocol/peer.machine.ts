/**
 * Peer service. It serves `g`, and runs a function `f` that calls another peer's `g` in the middle
 * of its work. It has one thread, so it reads no requests for `g` while `f` waits for its reply.
 *
 *   listening --(its turn)--> working --> asking --> waiting --(reply)---> listening
 *     ^   |                                            |  ^
 *     |   v g                                          v  | g, only if it serves meanwhile
 *    answering                                      answering
 */
import {
  begin,
  call,
  defineMachine,
  end,
  fact,
  update,
  when,
} from '../../../sim-core/kernel/parts/machine.ts';
import type { Begin, End, PartCall } from '../../../sim-core/kernel/parts/effects.ts';
import { callSocket, recvFrom, sendTo, type Received } from '../../shared/zeromq/index.ts';
import { getReply, requestId, getRequest, type SocketResult, type Reply } from './messages.ts';
import * as serving from './server-rules.ts';

export interface PeerSettings {
  /** Number of times to run `f`. */
  readonly turns: number;
  /** Attempts per call to `g`. With 0, the peer sends once and waits forever. */
  readonly sends: number;
  /** If true, keeps serving requests while it waits, using DEALER and ROUTER sockets. */
  readonly servesMeanwhile: boolean;
}

export type Peer = {
  readonly self: string;
  readonly number: number;
  readonly sends: number;
};

const peer = defineMachine<Peer, SocketResult>()('rest', 'work', 'patience');

/** Creates the peer's state machine. Its sockets are the parts `req` and `rep`. */
export function createPeerMachine({ turns, sends, servesMeanwhile }: PeerSettings) {
  const envelope = servesMeanwhile ? [''] : [];
  const sendRequest = ({ self, number }: Peer): PartCall => {
    const body = { client: self, number };
    return sendTo('req', { as: 'g', envelope, body, about: requestId(body) });
  };
  const hasTurn = ({ number }: Peer) => number < turns;
  const canRetry = (context: Peer) => context.sends < sends;
  const isRequest = (_peer: Peer, { socket }: Received) => socket === 'rep';
  const isMatchingReply = ({ number }: Peer, received: Received) =>
    received.socket === 'req' && received.error === '' && getReply(received).number === number;

  const serveRequest = {
    guard: when(isRequest),
    actions: [fact(executedFact), call(sendReply)],
  };
  return peer.createMachine({
    id: 'peer',
    context: ({ input: { self } }) => ({ self: self.node, number: 0, sends: 0 }),
    initial: 'listening',
    states: {
      listening: {
        entry: call(listen),
        after: { rest: { guard: when(hasTurn), target: 'working', actions: call(stopListening) } },
        on: { received: { ...serveRequest, target: 'answering' } },
      },
      answering: { on: { sent: 'listening' } },
      working: {
        entry: [update(startRequest), begin(operation)],
        after: { work: 'asking' },
      },
      asking: {
        entry: [update(countSend), call(sendRequest)],
        on: { sent: 'waiting' },
      },
      waiting: {
        entry: [call(awaitReply), ...(servesMeanwhile ? [call(listen)] : [])],
        ...(sends === 0
          ? {}
          : {
              after: {
                patience: [
                  { guard: when(canRetry), target: 'asking', actions: call(resetSocket) },
                  { target: 'listening', actions: [end(giveUp), call(resetSocket)] },
                ],
              },
            }),
        on: {
          received: [
            { guard: when(isMatchingReply), target: 'listening', actions: end(succeed) },
            { ...serveRequest, actions: [...serveRequest.actions, call(listen)] },
          ],
        },
      },
    },
  });
}

function listen(): PartCall {
  return recvFrom('rep');
}

function stopListening(): PartCall {
  return recvFrom('rep', { timeout: 0 });
}

function awaitReply(): PartCall {
  return recvFrom('req');
}

function resetSocket(): readonly PartCall[] {
  return [callSocket('req', 'close'), callSocket('req', 'open')];
}

function startRequest({ number }: Peer): Partial<Peer> {
  return { number: number + 1, sends: 0 };
}

function countSend({ sends }: Peer): Partial<Peer> {
  return { sends: sends + 1 };
}

function operation({ self, number }: Peer): Begin {
  return { operation: 'f', key: self, args: {}, request: requestId({ client: self, number }) };
}

function succeed(_peer: Peer, received: Received): End {
  return { outcome: 'ok', value: getReply(received).result };
}

function giveUp(): End {
  return { outcome: 'info', error: 'no answer' };
}

function executedFact(_peer: Peer, received: Received) {
  return serving.executed(getRequest(received));
}

function sendReply({ self }: Peer, received: Received): PartCall {
  const { client, number } = getRequest(received);
  const body: Reply = { client, number, result: `g of ${self}` };
  return sendTo('rep', { as: 'answer', envelope: received.envelope, body, about: requestId(body) });
}
