/** Scenario: tasks for a temporarily unreachable worker, over two drivers. */
import { ms } from '../../../../sim-core/base/time.ts';
import { at } from '../../../../sim-core/kernel/schedule/script.ts';
import { heal, isolate } from '../../../../sim-core/network/faults.ts';
import type { Network } from '../../../../sim-core/network/rules.ts';
import { isend } from '../../protocol/nodes/calls.ts';
import { outOfOrder, taskLost, workerIsOnline } from '../../protocol/claims/process-claims.ts';
import { inOrder, rests, type Step } from '../../protocol/programs/in-order.ts';
import { serving } from '../../protocol/programs/serving.ts';
import type { Cluster, Scenario } from '../../../../sim-core/lesson/scenario.ts';
import {
  reliableNetwork,
  selectClaims,
  minimalModel,
  lookUp,
  within,
} from '../../../shared/vocabulary.ts';
import { createCluster, MASTER, nodeNames } from '../cluster.ts';
import { lesson } from './lesson.ts';
import { question } from './question.ts';
import { ONLINE, eagerConnections } from '../reductions.ts';

interface VariantConfig {
  readonly driver: 'ZeroMQ' | 'datagrams';
  readonly network: Network;
}

const CONFIGS: Readonly<Record<string, VariantConfig>> = {
  datagrams: { driver: 'datagrams', network: { ...reliableNetwork, links: 'unordered' } },
  zeromq: { driver: 'ZeroMQ', network: reliableNetwork },
};

const TASKS = ['task 1', 'task 2', 'task 3', 'task 4', 'task 5', 'task 6'];

export const scenario: Scenario = {
  lesson,
  question,
  solution: {
    seed: 1,
    change: { do: 'fault', at: ms(31), fault: { type: 'reset', between: [MASTER, 'worker_1'] } },
  },
  build: (variant, { away = 50 }) => ({
    ...buildCluster(variant, TASKS),
    // worker_1 is partitioned while the second half of the tasks is sent.
    script: [at(ms(41), isolate('worker_1')), at(ms(40 + away), heal())],
  }),
  // The minimal model omits the partition, which depends on elapsed time.
  minimalModel: (variant) =>
    variant === 'datagrams'
      ? minimalModel(buildCluster(variant, TASKS.slice(0, 3)), {
          ...eagerConnections(nodeNames(1), ONLINE),
          but: ['task-lost'],
        })
      : { ...buildCluster(variant, TASKS.slice(0, 3)), ...eagerConnections(nodeNames(1), ONLINE) },
};

function buildCluster(variant: string, tasks: readonly string[]): Cluster {
  const config = lookUp(CONFIGS, variant);
  const workers = nodeNames(1);
  const steps = tasks.flatMap((payload, index): [string, Step][] => [
    [`resting${index + 1}`, rests(ms(index === 0 ? 30 : 3))],
    [`sending${index + 1}`, () => isend({ tag: 'task', destination: 'worker_1', payload })],
  ]);
  return {
    nodes: createCluster({
      workers,
      master: [inOrder(Object.fromEntries(steps))],
      worker: () => [serving({ work: within(5, 10) })],
      options: { driver: config.driver },
    }),
    network: config.network,
    script: [],
    claims: selectClaims(lesson, variant, [
      taskLost(tasks),
      outOfOrder(tasks),
      workerIsOnline(workers),
    ]),
    ends: ms(1500),
  };
}
