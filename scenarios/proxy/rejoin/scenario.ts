/** Scenario: a worker leaves and rejoins while the master keeps sending it tasks. */
import { ms, seconds } from '../../../sim-core/base/time.ts';
import type { Part } from '../../../sim-core/kernel/part.ts';
import { at, when, type ScriptedFault } from '../../../sim-core/kernel/script.ts';
import { crash, restart } from '../../../sim-core/network/faults.ts';
import { waitsForEver, workIsDone } from '../../../sim-core/protocols/maro/call-claims.ts';
import { makeProxy, receiveById, send } from '../../../sim-core/protocols/maro/calls.ts';
import type { ComponentOptions } from '../../../sim-core/protocols/maro/index.ts';
import { executedTwice, taskLost } from '../../../sim-core/protocols/maro/process-claims.ts';
import {
  inOrder,
  rests,
  type Known,
  type Step,
} from '../../../sim-core/protocols/maro/programs/in-order.ts';
import { endsAfter } from '../../../sim-core/protocols/maro/programs/operator.ts';
import { serving } from '../../../sim-core/protocols/maro/programs/serving.ts';
import type { Built, Scenario } from '../../../sim-core/run/scenario.ts';
import { calmConnections, claimsOf, lookUp, prose, within } from '../../vocabulary.ts';
import { namesOf } from '../cluster.ts';
import { lesson } from './lesson.ts';
import { question } from './question.ts';
import { joining } from '../through-redis.ts';

interface Way {
  readonly options: Partial<ComponentOptions>;
  /** True if worker_1 shuts down gracefully and leaves Redis. Otherwise it is killed. */
  readonly isGraceful: boolean;
  readonly tasks: readonly string[];
  readonly steps: Readonly<Record<string, Step>>;
}

const task = (payload: string) => ({ tag: 'task', destination: 'worker_1', payload }) as const;

/** Four tasks. Two are sent while worker_1 is down, at least 10 s after the list was read. */
const FOUR = {
  tasks: ['task 1', 'task 2', 'task 3', 'task 4'],
  steps: {
    first: () => send(task('task 1')),
    restingLong: rests(ms(10_500)),
    second: () => send(task('task 2')),
    resting: rests(ms(500)),
    third: () => send(task('task 3')),
    restingAgain: rests(ms(10_500)),
    fourth: () => send(task('task 4')),
  },
} as const;

/** One task, retried after a 12 s timeout. */
const TWICE = {
  tasks: ['task 1'],
  steps: {
    asking: () => send(task('task 1'), seconds(12)),
    askingAgain: ({ asking = [] }: Known) =>
      Array.isArray(asking) && asking.length === 0 ? send(task('task 1')) : receiveById([]),
  },
} as const;

const on = { version: 'v0.2', enable_rejoin: true } as const;

const WAYS: Readonly<Record<string, Way>> = {
  'no-rejoin': { options: { version: 'v0.2' }, isGraceful: true, ...FOUR },
  rejoin: { options: on, isGraceful: true, ...FOUR },
  cache: { options: { ...on, enable_message_cache_for_rejoin: true }, isGraceful: true, ...FOUR },
  killed: {
    options: { ...on, enable_message_cache_for_rejoin: true },
    isGraceful: false,
    ...FOUR,
  },
  'asks-again': { options: on, isGraceful: false, ...TWICE },
};

const WORKERS = namesOf(2);

export const scenario: Scenario = {
  lesson,
  question,
  build(variant): Built {
    const way = lookUp(WAYS, variant);
    const asksAgain = variant === 'asks-again';
    const isLeaving = (name: string) => way.isGraceful && name === 'worker_1';
    const leaving = (name: string): readonly Part[] =>
      isLeaving(name) ? [endsAfter(within(6000, 6000))] : [];
    const killed = asksAgain ? ms(3220) : seconds(6);
    const script: ScriptedFault[] = [
      ...(way.isGraceful ? [] : [at(killed, crash('worker_1'))]),
      when({ kind: 'crash', node: 'worker_1' }, restart('worker_1'), {
        after: seconds(asksAgain ? 1 : 11),
      }),
    ];
    return {
      nodes: joining({
        workers: WORKERS,
        expected: WORKERS.length,
        master: [inOrder({ starting: rests(ms(100)), joining: makeProxy, ...way.steps })],
        worker: (name) => [
          serving({
            starts: within(10, 50),
            work: within(20, 60),
            ...(asksAgain ? { packs: within(20, 60) } : {}),
          }),
          ...leaving(name),
        ],
        options: way.options,
      }),
      network: calmConnections,
      script,
      claims: claimsOf(lesson, variant, [
        waitsForEver(),
        taskLost(way.tasks),
        executedTwice(way.tasks),
        workIsDone(['worker_1']),
      ]),
      ends: seconds(40),
    };
  },
  whyNoSmallest: prose`This claim depends on elapsed time: the master rereads its peer list after
    ten seconds, while the worker is down.`,
};
