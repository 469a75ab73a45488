/**
 * HTTP server with a thread per request, which is Flask's default. No request waits behind another,
 * and the number of threads is unbounded.
 */
import type { Range } from '../../base/integers.ts';
import type { Address } from '../../base/names.ts';
import { chartOf, fact, persist, reply, setTimer, update } from '../../kernel/chart.ts';
import type { KeyedTimer, ReplyEffect } from '../../kernel/effects.ts';
import type { Fact } from '../../kernel/facts.ts';
import { requestId, type Request } from './messages.ts';
import * as serving from './serving.ts';

type Thread = { readonly job: Request; readonly replyTo: Address };

export type Flask = serving.Serving & {
  readonly threads: { readonly [number: string]: Thread };
  readonly taken: number;
  readonly takes: Range;
};

type Asked = Request & {
  readonly type: 'request';
  readonly replyTo: Address;
  readonly random: number;
};

type Over = { readonly type: 'work'; readonly key: string };

const server = chartOf<Flask, Asked | Over>()();

export function httpServerChart(work: serving.Work) {
  const takeUp = ({ taken, threads }: Flask, asked: Asked): Partial<Flask> => {
    const { client, number, replyTo, random } = asked;
    return {
      taken: taken + 1,
      takes: serving.timeFor(work, taken, random, client),
      threads: { ...threads, [taken + 1]: { job: { client, number }, replyTo } },
    };
  };
  return server.createMachine({
    id: 'server',
    context: ({ input }) => ({
      ...serving.initialServing(input, 'nothing'),
      threads: {},
      taken: 0,
      takes: { low: 0, high: 0 },
    }),
    initial: 'serving',
    states: {
      serving: {
        on: {
          request: { actions: [update(takeUp), setTimer(workOver)] },
          work: {
            actions: [update(finish), persist(), fact(executed), reply(answer), update(end)],
          },
        },
      },
    },
  });
}

function workOver({ taken }: Flask): KeyedTimer {
  return { name: 'work', key: String(taken) };
}

function finish(context: Flask, { key }: Over): Partial<Flask> {
  const thread = context.threads[key];
  return thread ? serving.finish(context, thread.job, 'nothing') : {};
}

function executed({ threads }: Flask, { key }: Over): readonly Fact[] {
  const thread = threads[key];
  return thread ? [serving.executed(thread.job)] : [];
}

function answer({ threads, effects }: Flask, { key }: Over): readonly ReplyEffect[] {
  const thread = threads[key];
  if (!thread) return [];
  const { job, replyTo: to } = thread;
  const payload = { ...job, result: effects };
  return [{ type: 'reply', to, request: requestId(job), payload }];
}

function end({ threads }: Flask, { key }: Over): Partial<Flask> {
  const { [key]: _over, ...rest } = threads;
  return { threads: rest };
}
