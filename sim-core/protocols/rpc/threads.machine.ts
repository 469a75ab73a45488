/**
 * Multithreaded server with a thread per request, like a web server. No request waits for another.
 * The thread that owns the ROUTER socket only receives requests and sends replies.
 *
 *              a request / open a thread, give it the request
 *            +--------+
 *            v        |                             work is done / return the result
 *         listening --+                    working -----------------------------------------> gone
 *            ^        |
 *            +--------+
 *              a thread has its result / reply
 *
 * ZeroMQ allows only one thread to use a socket. If all threads share it, each writes the address
 * of its reply when it starts, and the result when it finishes (`ZMQ_SNDMORE`). Frames that other
 * threads write in between become part of the same message.
 */
import { call, chartOf, close, fact, open, update, when } from '../../kernel/chart.ts';
import type { Close, Open, PartCall, Payload } from '../../kernel/effects.ts';
import type { Fact } from '../../kernel/facts.ts';
import type { PartInput } from '../../kernel/part.ts';
import { recvFrom, sendTo, type Received, type Sent } from '../zeromq/index.ts';
import { requestId, requestIn, type Reply, type Request } from './messages.ts';
import * as serving from './serving.ts';

// The thread that owns the socket.

type Listener = {
  /** Number of threads started. */
  readonly threads: number;
  /** Cached results, if the server keeps any. */
  readonly results: serving.Results;
};

interface Done {
  readonly type: 'done';
  readonly envelope: readonly string[];
  readonly reply: Reply;
}

const listener = chartOf<Listener, Received | Sent | Done>()();

/** @param remembers if true, a retry of a finished request gets the cached reply */
export function listenerChart(remembers: boolean) {
  return listener.createMachine({
    id: 'server',
    context: { threads: 0, results: {} },
    initial: 'listening',
    states: {
      listening: {
        entry: call(listen),
        on: {
          received: [
            {
              guard: when(serving.knows),
              actions: [fact(serving.recalled), call(answerKnown), call(listen)],
            },
            { actions: [update(count), open(thread), call(listen)] },
          ],
          done: { actions: [...(remembers ? [update(remember)] : []), call(answer)] },
        },
      },
    },
  });
}

function listen(): PartCall {
  return recvFrom('router');
}

function count({ threads }: Listener): Partial<Listener> {
  return { threads: threads + 1 };
}

function thread({ threads }: Listener, received: Received): Open {
  const { envelope } = received;
  const payload: Payload = { envelope, request: requestIn(received) };
  return { part: 'thread', key: String(threads), payload };
}

function remember({ results }: Listener, { reply }: Done): Partial<Listener> {
  return { results: { ...results, [requestId(reply)]: reply.result } };
}

function answerKnown(context: Listener, received: Received): PartCall {
  const reply = serving.remembered(context, received);
  return answer(context, { type: 'done', envelope: received.envelope, reply });
}

function answer(_listener: Listener, { envelope, reply }: Done): PartCall {
  return sendTo('router', { as: 'reply', envelope, body: reply, about: requestId(reply) });
}

// Worker threads.

export type Thread = {
  readonly key: string;
  /** The return address. */
  readonly envelope: readonly string[];
  readonly request: Request;
  /** Random number that determines the duration of the work. */
  readonly random: number;
};

const worker = chartOf<Thread, Sent>()('work');

/** @param sharesSocket if true, the thread writes its reply directly to the socket */
export function threadChart(sharesSocket: boolean) {
  return worker.createMachine({
    id: 'thread',
    context: ({ input }) => newThread(input),
    initial: 'working',
    states: {
      working: {
        entry: sharesSocket ? call(writeAddress) : [],
        after: {
          work: sharesSocket
            ? { target: 'answering', actions: [fact(carriedOut), call(writeResult)] }
            : { target: 'gone', actions: [fact(carriedOut), call(handOver), close(itself)] },
        },
      },
      answering: { on: { sent: { target: 'gone', actions: close(itself) } } },
      gone: {},
    },
  });
}

function newThread({ key, opened, random = 0 }: PartInput): Thread {
  const { envelope, request } = opened as Pick<Thread, 'envelope' | 'request'>;
  return { key, envelope, request, random };
}

function carriedOut({ request }: Thread): Fact {
  return serving.executed(request);
}

function replyTo({ client, number }: Request): Reply {
  return { client, number, result: requestId({ client, number }) };
}

function handOver({ envelope, request }: Thread): PartCall {
  return { part: 'server', type: 'done', payload: { envelope, reply: replyTo(request) } };
}

function writeAddress({ envelope }: Thread): PartCall {
  return sendTo('router', { as: 'reply', envelope, body: null, more: true });
}

function writeResult({ request }: Thread): PartCall {
  return sendTo('router', { as: 'reply', body: replyTo(request), about: requestId(request) });
}

function itself({ key }: Thread): Close {
  return { part: 'thread', key };
}
