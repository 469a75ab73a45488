/** Scenario: tasks for a temporarily unreachable worker, over two drivers. */
import { ms } from '../../../sim-core/base/time.ts';
import { at } from '../../../sim-core/kernel/script.ts';
import { heal, isolate } from '../../../sim-core/network/faults.ts';
import type { Network } from '../../../sim-core/network/rules.ts';
import { isend } from '../../../sim-core/protocols/maro/calls.ts';
import {
  outOfOrder,
  taskLost,
  workerIsOnline,
} from '../../../sim-core/protocols/maro/process-claims.ts';
import { inOrder, rests, type Step } from '../../../sim-core/protocols/maro/programs/in-order.ts';
import { serving } from '../../../sim-core/protocols/maro/programs/serving.ts';
import type { Built, Scenario } from '../../../sim-core/run/scenario.ts';
import { calmConnections, claimsOf, inStates, lookUp, within } from '../../vocabulary.ts';
import { clusterOf, MASTER, namesOf } from '../cluster.ts';
import { lesson } from './lesson.ts';
import { question } from './question.ts';
import { ONLINE, orderly } from '../orders.ts';

interface Way {
  readonly driver: 'ZeroMQ' | 'datagrams';
  readonly network: Network;
}

const WAYS: Readonly<Record<string, Way>> = {
  datagrams: { driver: 'datagrams', network: { ...calmConnections, links: 'unordered' } },
  zeromq: { driver: 'ZeroMQ', network: calmConnections },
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
    ...built(variant, TASKS),
    // worker_1 is partitioned while the second half of the tasks is sent.
    script: [at(ms(41), isolate('worker_1')), at(ms(40 + away), heal())],
  }),
  // The minimal model omits the partition, which depends on elapsed time.
  smallest: (variant) =>
    variant === 'datagrams'
      ? inStates(built(variant, TASKS.slice(0, 3)), {
          ...orderly(namesOf(1), ONLINE),
          but: ['task-lost'],
        })
      : { ...built(variant, TASKS.slice(0, 3)), ...orderly(namesOf(1), ONLINE) },
};

function built(variant: string, tasks: readonly string[]): Built {
  const way = lookUp(WAYS, variant);
  const workers = namesOf(1);
  const steps = tasks.flatMap((payload, place): [string, Step][] => [
    [`resting${place + 1}`, rests(ms(place === 0 ? 30 : 3))],
    [`sending${place + 1}`, () => isend({ tag: 'task', destination: 'worker_1', payload })],
  ]);
  return {
    nodes: clusterOf({
      workers,
      master: [inOrder(Object.fromEntries(steps))],
      worker: () => [serving({ work: within(5, 10) })],
      options: { driver: way.driver },
    }),
    network: way.network,
    script: [],
    claims: claimsOf(lesson, variant, [
      taskLost(tasks),
      outOfOrder(tasks),
      workerIsOnline(workers),
    ]),
    ends: ms(1500),
  };
}
