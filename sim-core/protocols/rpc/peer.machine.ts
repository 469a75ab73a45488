/**
 * Peer service. It serves `g`, and runs a function `f` that calls another peer's `g` in the middle
 * of its work. It has one thread, so it reads no requests for `g` while `f` waits for its reply.
 *
 *   listening --(its turn)--> working --> asking --> waiting --(reply)---> listening
 *     ^   |                                            |  ^
 *     |   v g                                          v  | g, only if it serves meanwhile
 *    answering                                      answering
 */
import { begin, call, chartOf, end, fact, update, when } from '../../kernel/chart.ts';
import type { Begin, End, PartCall } from '../../kernel/effects.ts';
import { callSocket, recvFrom, sendTo, type Received } from '../zeromq/index.ts';
import { replyIn, requestId, requestIn, type FromSocket, type Reply } from './messages.ts';
import * as serving from './serving.ts';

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

const peer = chartOf<Peer, FromSocket>()('rest', 'work', 'patience');

/** Creates the peer's state machine. Its sockets are the parts `req` and `rep`. */
export function peerChart({ turns, sends, servesMeanwhile }: PeerSettings) {
  const envelope = servesMeanwhile ? [''] : [];
  const ask = ({ self, number }: Peer): PartCall => {
    const body = { client: self, number };
    return sendTo('req', { as: 'g', envelope, body, about: requestId(body) });
  };
  const hasTurn = ({ number }: Peer) => number < turns;
  const maySendAgain = (context: Peer) => context.sends < sends;
  const isRequest = (_peer: Peer, { socket }: Received) => socket === 'rep';
  const isOwn = ({ number }: Peer, received: Received) =>
    received.socket === 'req' && received.error === '' && replyIn(received).number === number;

  const answers = {
    guard: when(isRequest),
    actions: [fact(serves), call(answer)],
  };
  return peer.createMachine({
    id: 'peer',
    context: ({ input: { self } }) => ({ self: self.node, number: 0, sends: 0 }),
    initial: 'listening',
    states: {
      listening: {
        entry: call(listen),
        after: { rest: { guard: when(hasTurn), target: 'working', actions: call(stopListening) } },
        on: { received: { ...answers, target: 'answering' } },
      },
      answering: { on: { sent: 'listening' } },
      working: {
        entry: [update(takeUp), begin(operation)],
        after: { work: 'asking' },
      },
      asking: {
        entry: [update(countSend), call(ask)],
        on: { sent: 'waiting' },
      },
      waiting: {
        entry: [call(awaitReply), ...(servesMeanwhile ? [call(listen)] : [])],
        ...(sends === 0
          ? {}
          : {
              after: {
                patience: [
                  { guard: when(maySendAgain), target: 'asking', actions: call(renew) },
                  { target: 'listening', actions: [end(gaveUp), call(renew)] },
                ],
              },
            }),
        on: {
          received: [
            { guard: when(isOwn), target: 'listening', actions: end(answered) },
            { ...answers, actions: [...answers.actions, call(listen)] },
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

function renew(): readonly PartCall[] {
  return [callSocket('req', 'close'), callSocket('req', 'open')];
}

function takeUp({ number }: Peer): Partial<Peer> {
  return { number: number + 1, sends: 0 };
}

function countSend({ sends }: Peer): Partial<Peer> {
  return { sends: sends + 1 };
}

function operation({ self, number }: Peer): Begin {
  return { operation: 'f', key: self, args: {}, request: requestId({ client: self, number }) };
}

function answered(_peer: Peer, received: Received): End {
  return { outcome: 'ok', value: replyIn(received).result };
}

function gaveUp(): End {
  return { outcome: 'info', error: 'no answer' };
}

function serves(_peer: Peer, received: Received) {
  return serving.executed(requestIn(received));
}

function answer({ self }: Peer, received: Received): PartCall {
  const { client, number } = requestIn(received);
  const body: Reply = { client, number, result: `g of ${self}` };
  return sendTo('rep', { as: 'answer', envelope: received.envelope, body, about: requestId(body) });
}
