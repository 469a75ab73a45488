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
import { address, type NodeId } from '../../base/names.ts';
import { begin, chartOf, end, send, update, when } from '../../kernel/chart.ts';
import type { Begin, End, Outgoing } from '../../kernel/effects.ts';
import { requestId, type Reply } from './messages.ts';

export type Browser = {
  readonly self: string;
  readonly server: NodeId;
  readonly sends: number;
  /** True while the server is unreachable. A connection attempt is then refused immediately. */
  readonly isCutOff: boolean;
};

type Answered = Reply & { readonly type: 'reply' };

type LinkChange = { readonly type: 'link.down' | 'link.up'; readonly peer: NodeId };

const client = chartOf<Browser, Answered | LinkChange>()('think', 'again');

/** @param sends the maximum number of attempts */
export function httpClientChart(server: NodeId, sends: number) {
  const mayAskAgain = (context: Browser) => context.sends < sends;
  return client.createMachine({
    id: 'client',
    context: ({ input: { self } }) => ({ self: self.node, server, sends: 0, isCutOff: false }),
    initial: 'thinking',
    on: { 'link.down': { actions: update(cutOff) }, 'link.up': { actions: update(regain) } },
    states: {
      thinking: { after: { think: { target: 'waiting', actions: begin(operation) } } },
      waiting: {
        entry: [update(countSend), send(request)],
        always: { guard: when(isCutOff), target: 'refused' },
        on: {
          reply: { target: 'done', actions: end(answered) },
          'link.down': { target: 'refused', actions: update(cutOff) },
        },
      },
      refused: {
        after: {
          again: [
            { guard: when(mayAskAgain), target: 'waiting' },
            { target: 'done', actions: end(failed) },
          ],
        },
      },
      done: {},
    },
  });
}

function isCutOff(context: Browser): boolean {
  return context.isCutOff;
}

function cutOff(): Partial<Browser> {
  return { isCutOff: true };
}

function regain(): Partial<Browser> {
  return { isCutOff: false };
}

function countSend({ sends }: Browser): Partial<Browser> {
  return { sends: sends + 1 };
}

function request({ self, server }: Browser): Outgoing {
  const payload = { client: self, number: 1 };
  return { to: address(server, 'server'), type: 'request', payload, request: requestId(payload) };
}

function operation({ self }: Browser): Begin {
  const asked = { client: self, number: 1 };
  return { operation: 'call', key: 'server', args: { number: 1 }, request: requestId(asked) };
}

function answered(_client: Browser, { number, result }: Reply): End {
  return { outcome: 'ok', value: { number, result } };
}

/** The request may have been executed. */
function failed(): End {
  return { outcome: 'info', error: 'ConnectionError' };
}
