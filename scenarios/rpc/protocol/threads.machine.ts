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
import {
  call,
  defineMachine,
  close,
  fact,
  open,
  update,
  when,
} from '../../../sim-core/kernel/parts/machine.ts';
import type { Close, Open, PartCall, Payload } from '../../../sim-core/kernel/parts/effects.ts';
import type { Fact } from '../../../sim-core/kernel/parts/facts.ts';
import { RANDOM, type PartInput } from '../../../sim-core/kernel/parts/part.ts';
import { recvFrom, sendTo, type Received, type SentInput } from '../../shared/zeromq/index.ts';
import { requestId, getRequest, type Reply, type Request } from './messages.ts';
import * as serving from './server-rules.ts';

// The thread that owns the socket.

type Listener = {
  /** Number of threads started. */
  readonly threads: number;
  /** Cached results, if the server keeps any. */
  readonly results: serving.Results;
};

interface ThreadResult {
  readonly type: 'done';
  readonly envelope: readonly string[];
  readonly reply: Reply;
}

const listener = defineMachine<Listener, Received | SentInput | ThreadResult>()();

/** @param remembers if true, a retry of a finished request gets the cached reply */
export function createListenerMachine(remembers: boolean) {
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
              guard: when(serving.isDuplicate),
              actions: [fact(serving.cachedReplyFact), call(sendCachedReply), call(listen)],
            },
            { actions: [update(countThread), open(thread), call(listen)] },
          ],
          done: { actions: [...(remembers ? [update(cacheResult)] : []), call(sendReply)] },
        },
      },
    },
  });
}

function listen(): PartCall {
  return recvFrom('router');
}

function countThread({ threads }: Listener): Partial<Listener> {
  return { threads: threads + 1 };
}

function thread({ threads }: Listener, received: Received): Open {
  const { envelope } = received;
  const payload: Payload = { envelope, request: getRequest(received) };
  return { part: 'thread', key: String(threads), payload };
}

function cacheResult({ results }: Listener, { reply }: ThreadResult): Partial<Listener> {
  return { results: { ...results, [requestId(reply)]: reply.result } };
}

function sendCachedReply(context: Listener, received: Received): PartCall {
  const reply = serving.getCachedReply(context, received);
  return sendReply(context, { type: 'done', envelope: received.envelope, reply });
}

function sendReply(_listener: Listener, { envelope, reply }: ThreadResult): PartCall {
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

const worker = defineMachine<Thread, SentInput>()('work');

/** @param sharesSocket if true, the thread writes its reply directly to the socket */
export function createThreadMachine(sharesSocket: boolean) {
  return worker.createMachine({
    id: 'thread',
    context: ({ input }) => newThread(input),
    initial: 'working',
    states: {
      working: {
        entry: sharesSocket ? call(writeAddress) : [],
        after: {
          work: sharesSocket
            ? { target: 'answering', actions: [fact(executedFact), call(writeResult)] }
            : {
                target: 'gone',
                actions: [fact(executedFact), call(returnResult), close(thisThread)],
              },
        },
      },
      answering: { on: { sent: { target: 'gone', actions: close(thisThread) } } },
      gone: {},
    },
  });
}

function newThread({ key, opened, [RANDOM]: random = 0 }: PartInput): Thread {
  const { envelope, request } = opened as Pick<Thread, 'envelope' | 'request'>;
  return { key, envelope, request, random };
}

function executedFact({ request }: Thread): Fact {
  return serving.executed(request);
}

function createReply({ client, number }: Request): Reply {
  return { client, number, result: requestId({ client, number }) };
}

function returnResult({ envelope, request }: Thread): PartCall {
  return { part: 'server', type: 'done', payload: { envelope, reply: createReply(request) } };
}

function writeAddress({ envelope }: Thread): PartCall {
  return sendTo('router', { as: 'reply', envelope, body: null, more: true });
}

function writeResult({ request }: Thread): PartCall {
  return sendTo('router', { as: 'reply', body: createReply(request), about: requestId(request) });
}

function thisThread({ key }: Thread): Close {
  return { part: 'thread', key };
}
