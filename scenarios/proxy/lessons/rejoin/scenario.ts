/** Scenario: a worker leaves and rejoins while the master keeps sending it tasks. */
import { ms, seconds } from '../../../../sim-core/base/time.ts';
import type { Part } from '../../../../sim-core/kernel/parts/part.ts';
import { at, when, type ScriptedFault } from '../../../../sim-core/kernel/schedule/script.ts';
import { crash, restart } from '../../../../sim-core/network/faults.ts';
import { waitsForever, workIsDone } from '../../protocol/claims/call-claims.ts';
import { makeProxy, receiveById, send } from '../../protocol/nodes/calls.ts';
import type { ComponentOptions } from '../../protocol/index.ts';
import { executedTwice, taskLost } from '../../protocol/claims/process-claims.ts';
import { inOrder, rests, type StepResults, type Step } from '../../protocol/programs/in-order.ts';
import { endsAfter } from '../../protocol/programs/operator.ts';
import { serving } from '../../protocol/programs/serving.ts';
import type { Cluster, Scenario } from '../../../../sim-core/lesson/scenario.ts';
import {
  reliableNetwork,
  selectClaims,
  lookUp,
  prose,
  within,
} from '../../../shared/vocabulary.ts';
import { nodeNames } from '../cluster.ts';
import { lesson } from './lesson.ts';
import { question } from './question.ts';
import { createRedisCluster } from '../through-redis.ts';

interface VariantConfig {
  readonly options: Partial<ComponentOptions>;
  /** True if worker_1 shuts down gracefully and leaves Redis. Otherwise it is killed. */
  readonly isGraceful: boolean;
  readonly tasks: readonly string[];
  readonly steps: Readonly<Record<string, Step>>;
}

const task = (payload: string) => ({ tag: 'task', destination: 'worker_1', payload }) as const;

/** Four tasks. Two are sent while worker_1 is down, at least 10 s after the list was read. */
const FOUR_TASKS = {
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
const RETRIED_TASK = {
  tasks: ['task 1'],
  steps: {
    asking: () => send(task('task 1'), seconds(12)),
    askingAgain: ({ asking = [] }: StepResults) =>
      Array.isArray(asking) && asking.length === 0 ? send(task('task 1')) : receiveById([]),
  },
} as const;

const withRejoin = { version: 'v0.2', enable_rejoin: true } as const;

const CONFIGS: Readonly<Record<string, VariantConfig>> = {
  'no-rejoin': { options: { version: 'v0.2' }, isGraceful: true, ...FOUR_TASKS },
  rejoin: { options: withRejoin, isGraceful: true, ...FOUR_TASKS },
  cache: {
    options: { ...withRejoin, enable_message_cache_for_rejoin: true },
    isGraceful: true,
    ...FOUR_TASKS,
  },
  killed: {
    options: { ...withRejoin, enable_message_cache_for_rejoin: true },
    isGraceful: false,
    ...FOUR_TASKS,
  },
  'asks-again': { options: withRejoin, isGraceful: false, ...RETRIED_TASK },
};

const WORKERS = nodeNames(2);

export const scenario: Scenario = {
  lesson,
  question,
  build(variant): Cluster {
    const config = lookUp(CONFIGS, variant);
    const retries = variant === 'asks-again';
    const isLeaving = (name: string) => config.isGraceful && name === 'worker_1';
    const leaving = (name: string): readonly Part[] =>
      isLeaving(name) ? [endsAfter(within(6000, 6000))] : [];
    const killed = retries ? ms(3220) : seconds(6);
    const script: ScriptedFault[] = [
      ...(config.isGraceful ? [] : [at(killed, crash('worker_1'))]),
      when({ kind: 'crash', node: 'worker_1' }, restart('worker_1'), {
        after: seconds(retries ? 1 : 11),
      }),
    ];
    return {
      nodes: createRedisCluster({
        workers: WORKERS,
        expected: WORKERS.length,
        master: [inOrder({ starting: rests(ms(100)), joining: makeProxy, ...config.steps })],
        worker: (name) => [
          serving({
            starts: within(10, 50),
            work: within(20, 60),
            ...(retries ? { packs: within(20, 60) } : {}),
          }),
          ...leaving(name),
        ],
        options: config.options,
      }),
      network: reliableNetwork,
      script,
      claims: selectClaims(lesson, variant, [
        waitsForever(),
        taskLost(config.tasks),
        executedTwice(config.tasks),
        workIsDone(['worker_1']),
      ]),
      ends: seconds(40),
    };
  },
  whyNoModel: prose`This claim depends on elapsed time: the master rereads its peer list after
    ten seconds, while the worker is down.`,
};
