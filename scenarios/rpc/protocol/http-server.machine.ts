/**
 * HTTP server with a thread per request, which is Flask's default. No request waits behind another,
 * and the number of threads is unbounded.
 */
import type { Range } from '../../../sim-core/base/random/integers.ts';
import type { Address } from '../../../sim-core/base/names.ts';
import {
  defineMachine,
  fact,
  persist,
  reply,
  setTimer,
  update,
} from '../../../sim-core/kernel/parts/machine.ts';
import type { KeyedTimer, ReplyEffect } from '../../../sim-core/kernel/parts/effects.ts';
import type { Fact } from '../../../sim-core/kernel/parts/facts.ts';
import { RANDOM } from '../../../sim-core/kernel/parts/part.ts';
import { requestId, type Request } from './messages.ts';
import * as serving from './server-rules.ts';

type Thread = { readonly job: Request; readonly replyTo: Address };

export type HttpServer = serving.ServerState & {
  readonly threads: { readonly [number: string]: Thread };
  readonly taken: number;
  readonly takes: Range;
};

type IncomingRequest = Request & {
  readonly type: 'request';
  readonly replyTo: Address;
  readonly [RANDOM]: number;
};

type WorkTimer = { readonly type: 'work'; readonly key: string };

const server = defineMachine<HttpServer, IncomingRequest | WorkTimer>()();

export function createHttpServerMachine(work: serving.Work) {
  const startThread = (
    { taken, threads }: HttpServer,
    request: IncomingRequest,
  ): Partial<HttpServer> => {
    const { client, number, replyTo, [RANDOM]: random } = request;
    return {
      taken: taken + 1,
      takes: serving.getWorkDuration(work, taken, random, client),
      threads: { ...threads, [taken + 1]: { job: { client, number }, replyTo } },
    };
  };
  return server.createMachine({
    id: 'server',
    context: ({ input }) => ({
      ...serving.initialServerState(input, 'nothing'),
      threads: {},
      taken: 0,
      takes: { low: 0, high: 0 },
    }),
    initial: 'serving',
    states: {
      serving: {
        on: {
          request: { actions: [update(startThread), setTimer(workTimer)] },
          work: {
            actions: [
              update(finish),
              persist(),
              fact(executed),
              reply(sendReply),
              update(endThread),
            ],
          },
        },
      },
    },
  });
}

function workTimer({ taken }: HttpServer): KeyedTimer {
  return { name: 'work', key: String(taken) };
}

function finish(context: HttpServer, { key }: WorkTimer): Partial<HttpServer> {
  const thread = context.threads[key];
  return thread ? serving.finish(context, thread.job, 'nothing') : {};
}

function executed({ threads }: HttpServer, { key }: WorkTimer): readonly Fact[] {
  const thread = threads[key];
  return thread ? [serving.executed(thread.job)] : [];
}

function sendReply({ threads, effects }: HttpServer, { key }: WorkTimer): readonly ReplyEffect[] {
  const thread = threads[key];
  if (!thread) return [];
  const { job, replyTo: to } = thread;
  const payload = { ...job, result: effects };
  return [{ type: 'reply', to, request: requestId(job), payload }];
}

function endThread({ threads }: HttpServer, { key }: WorkTimer): Partial<HttpServer> {
  const { [key]: _over, ...rest } = threads;
  return { threads: rest };
}
