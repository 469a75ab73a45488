/**
 * HTTP client. A broken connection causes an immediate error instead of a hang, and the program
 * decides what to do. This client retries after a short delay.
 *
 *              think / begin, send             reply / end (ok)
 *   thinking ---------------------> waiting ---------------------> done
 *                                   |    ^
 *         the connection is broken  v    |  again [tries left]
 *                                  refused ------------------------> done / end (info)
 */
import { address, type NodeId } from '../../../sim-core/base/names.ts';
import {
  begin,
  defineMachine,
  end,
  send,
  update,
  when,
} from '../../../sim-core/kernel/parts/machine.ts';
import type { Begin, End, Outgoing } from '../../../sim-core/kernel/parts/effects.ts';
import { requestId, type Reply } from './messages.ts';

export type HttpClient = {
  readonly self: string;
  readonly server: NodeId;
  /** Number of the request. A restarted client makes a new one. */
  readonly number: number;
  readonly sends: number;
  /** True while the server is unreachable. A connection attempt is then refused immediately. */
  readonly isCutOff: boolean;
};

type ReplyMessage = Reply & { readonly type: 'reply' };

type LinkChange = { readonly type: 'link.down' | 'link.up'; readonly peer: NodeId };

const client = defineMachine<HttpClient, ReplyMessage | LinkChange>()('think', 'again');

/** @param sends the maximum number of attempts */
export function createHttpClientMachine(server: NodeId, sends: number) {
  const canRetry = (context: HttpClient) => context.sends < sends;
  return client.createMachine({
    id: 'client',
    context: ({ input: { self, lives = 0 } }) => ({
      self: self.node,
      server,
      number: lives + 1,
      sends: 0,
      isCutOff: false,
    }),
    initial: 'thinking',
    on: {
      'link.down': { actions: update(markUnreachable) },
      'link.up': { actions: update(markReachable) },
    },
    states: {
      thinking: { after: { think: { target: 'waiting', actions: begin(operation) } } },
      waiting: {
        entry: [update(countSend), send(request)],
        always: { guard: when(isCutOff), target: 'refused' },
        on: {
          reply: { target: 'done', actions: end(succeed) },
          'link.down': { target: 'refused', actions: update(markUnreachable) },
        },
      },
      refused: {
        after: {
          again: [
            { guard: when(canRetry), target: 'waiting' },
            { target: 'done', actions: end(fail) },
          ],
        },
      },
      done: {},
    },
  });
}

function isCutOff(context: HttpClient): boolean {
  return context.isCutOff;
}

function markUnreachable(): Partial<HttpClient> {
  return { isCutOff: true };
}

function markReachable(): Partial<HttpClient> {
  return { isCutOff: false };
}

function countSend({ sends }: HttpClient): Partial<HttpClient> {
  return { sends: sends + 1 };
}

function request({ self, server, number }: HttpClient): Outgoing {
  const payload = { client: self, number };
  return { to: address(server, 'server'), type: 'request', payload, request: requestId(payload) };
}

function operation({ self, number }: HttpClient): Begin {
  const call = { client: self, number };
  return { operation: 'call', key: 'server', args: { number }, request: requestId(call) };
}

function succeed(_client: HttpClient, { number, result }: Reply): End {
  return { outcome: 'ok', value: { number, result } };
}

/** Ends the call with an unknown outcome, because the request may have been executed. */
function fail(): End {
  return { outcome: 'info', error: 'ConnectionError' };
}
