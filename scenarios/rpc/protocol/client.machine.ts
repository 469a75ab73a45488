/**
 * RPCClient. It uses a REQ socket and follows the guide's *Lazy Pirate* pattern. If no reply
 * arrives before the timeout, it closes the socket, opens a new one and retries.
 *
 *              think / begin, send          reply [to this request] / end (ok)
 *   thinking ---------------------> waiting --------------------------------> thinking
 *                                   |  ^  |                                    or done
 *                                   |  |  +--> deaf: wrong reply. REQ has had its one reply, and
 *                                   |  |        receives nothing until the timeout
 *                                   +--+
 *                                patience [tries left] / close, open, send
 *                                patience [none left] / end (info)
 *
 * A client without a timeout (the timer `patience`) waits forever, as a plain REQ socket does. A
 * client that takes commands does not think: it makes the next call in its queue.
 */
import type { CommandInput } from '../../../sim-core/kernel/parts/command-spec.ts';
import {
  begin,
  call,
  defineMachine,
  end,
  note,
  update,
  when,
} from '../../../sim-core/kernel/parts/machine.ts';
import type { Begin, End, PartCall } from '../../../sim-core/kernel/parts/effects.ts';
import type { Micros } from '../../../sim-core/base/time.ts';
import type { PartInput } from '../../../sim-core/kernel/parts/part.ts';
import { callSocket, recvFrom, sendTo, type Received } from '../../shared/zeromq/index.ts';
import { getReply, requestId, type SocketResult, type Request } from './messages.ts';

export interface ClientSettings {
  /** Number of requests to make, one after the other. */
  readonly requests: number;
  /** Maximum attempts per request. A client without a timeout sends once and waits forever. */
  readonly sends: number;
  /** If true, opens a new socket after a timeout, as the Lazy Pirate does. */
  readonly renews: boolean;
  /** If true, checks that a reply matches the current request. */
  readonly compares: boolean;
  /** True if the client has a timeout, and so can give up. */
  readonly hasTimeout: boolean;
  /** If true, each request carries a deadline. */
  readonly saysUntil: boolean;
  /** True if a user's commands start the requests. */
  readonly takesCommands: boolean;
  /** Returns the mean timeout of the current attempt, in microseconds. */
  readonly getTimeout: (client: Client) => Micros;
}

export type Client = {
  readonly self: string;
  /** Number of the current request. */
  readonly number: number;
  /** After a restart: the last number that an earlier process may have used. */
  readonly used?: number;
  /** Attempts made for the current request. */
  readonly sends: number;
  /** A user's current call, and the calls that wait for it. */
  readonly current?: ProcedureCall;
  readonly queue?: readonly ProcedureCall[];
};

type ProcedureCall = Pick<Request, 'procedure' | 'amount'>;

/** An input carries the clock if requests have deadlines. */
type ClockInput = { readonly clock?: number };

const client = defineMachine<Client, (SocketResult | CommandInput) & ClockInput>()(
  'think',
  'patience',
);

/** Creates the client's state machine. Its socket is the part `req`. */
export function createClientMachine(settings: ClientSettings) {
  const { requests, sends, renews, compares, hasTimeout, getTimeout, saysUntil } = settings;
  const { takesCommands } = settings;

  const canRetry = (context: Client) => context.sends < sends;
  const isMatchingReply = (context: Client, received: Received) =>
    !compares || getReply(received).number === context.number;
  /**
   * The server skipped the request as too late, so the client retries without waiting for its
   * timeout.
   */
  const isRejectedEarly = (context: Client, received: Received) =>
    canRetry(context) && getReply(received).tooLate === true;
  const until = (context: Client, { clock = 0 }: ClockInput) =>
    saysUntil ? { until: clock + getTimeout(context) } : {};
  const sendRequest = (context: Client, asking: ClockInput) =>
    request(context, until(context, asking));
  const resetSocket = () =>
    renews
      ? [callSocket('req', 'close'), callSocket('req', 'open')]
      : [recvFrom('req', NON_BLOCKING)];

  const retry = [...(takesCommands ? [note(describeRetry)] : []), call(resetSocket)];
  const timeout = hasTimeout
    ? {
        after: {
          patience: [
            { guard: when(canRetry), target: 'asking', actions: retry },
            { target: 'thinking', actions: [end(giveUp), call(resetSocket)] },
          ],
        },
      }
    : {};
  return client.createMachine({
    id: 'client',
    context: ({ input }) => initialClient(input, requests),
    initial: 'thinking',
    ...(takesCommands && { on: { command: { actions: update(queueCall) } } }),
    states: {
      thinking: takesCommands ? awaitsCommand : createThinking(requests),
      asking: {
        entry: [update(countSend), call(sendRequest)],
        on: { sent: 'waiting' },
      },
      waiting: {
        entry: call(listen),
        ...timeout,
        on: {
          received: [
            { guard: when(isRejectedEarly), target: 'asking' },
            { guard: when(isMatchingReply), target: 'thinking', actions: end(succeed) },
            { target: 'deaf' },
          ],
        },
      },
      deaf: timeout,
      done: {},
    },
  });
}

function createThinking(requests: number) {
  const isFinished = ({ number, used = 0 }: Client) => used + requests <= number;
  return client.createStateConfig({
    always: { guard: when(isFinished), target: 'done' },
    after: { think: { target: 'asking', actions: [update(startRequest), begin(operation)] } },
  });
}

const awaitsCommand = client.createStateConfig({
  always: {
    guard: when(hasQueuedCall),
    target: 'asking',
    actions: [update(takeCall), update(startRequest), begin(operation)],
  },
});

/** Options for a non-blocking receive, which cancels the pending receive by replacing it. */
const NON_BLOCKING = { timeout: 0 };

/** A restarted client makes new requests, so it skips the numbers that it may have used. */
function initialClient({ self, lives = 0 }: PartInput, requests: number): Client {
  if (lives === 0) return { self: self.node, number: 0, sends: 0 };
  const used = lives * requests;
  return { self: self.node, number: used, used, sends: 0 };
}

function startRequest({ number }: Client): Partial<Client> {
  return { number: number + 1, sends: 0 };
}

function queueCall({ queue = [] }: Client, { name, args: [amount] }: CommandInput) {
  const queued = { procedure: name, ...(amount !== undefined && { amount: Number(amount) || 0 }) };
  return { queue: [...queue, queued] };
}

function hasQueuedCall({ queue = [] }: Client): boolean {
  return queue.length > 0;
}

function takeCall({ queue: [current = {}, ...queue] = [] }: Client): Partial<Client> {
  return { current, queue };
}

function describeRetry({ self, number, sends }: Client): string {
  return `timed out, and sends ${requestId({ client: self, number })} again (attempt ${sends + 1})`;
}

function countSend({ sends }: Client): Partial<Client> {
  return { sends: sends + 1 };
}

function request({ self, number, current }: Client, until: Pick<Request, 'until'>): PartCall {
  const body = { client: self, number, ...current, ...until };
  return sendTo('req', { as: 'request', body, about: requestId(body) });
}

function listen(): PartCall {
  return recvFrom('req');
}

function operation({ self, number, current }: Client): Begin {
  const request = requestId({ client: self, number });
  if (!current) return { operation: 'call', key: 'server', args: { number }, request };
  // A user's call shows its id, because a bare number would look like an amount.
  const { procedure = 'call', ...args } = current;
  return { operation: procedure, key: 'server', args: { ...args, number: request }, request };
}

/** Ends the call with the reply's result and number. The number may differ from the request's. */
function succeed({ current }: Client, received: Received): End {
  const reply = getReply(received);
  const number = current ? requestId(reply) : reply.number;
  const { result } = reply;
  if (result === null) return { outcome: 'info', error: 'the server does not know' };
  return { outcome: 'ok', value: { number, result } };
}

/** Ends the call with an unknown outcome. The request was sent, so it may have been executed. */
function giveUp(): End {
  return { outcome: 'info', error: 'no answer' };
}
