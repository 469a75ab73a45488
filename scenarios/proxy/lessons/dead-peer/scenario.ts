/** Scenario: a worker is killed and replaced. Its Redis entry either stays or expires. */
import type { Range } from '../../../../sim-core/base/random/integers.ts';
import { ms, seconds, type Micros } from '../../../../sim-core/base/time.ts';
import { at } from '../../../../sim-core/kernel/schedule/script.ts';
import { crash } from '../../../../sim-core/network/faults.ts';
import { waitsForever, waitsForTheDead, workIsDone } from '../../protocol/claims/call-claims.ts';
import { closeProxy, makeProxy, scatter } from '../../protocol/nodes/calls.ts';
import { listsTheDead } from '../../protocol/claims/process-claims.ts';
import { inOrder, rests, type StepResults } from '../../protocol/programs/in-order.ts';
import { serving } from '../../protocol/programs/serving.ts';
import type { Cluster, Scenario } from '../../../../sim-core/lesson/scenario.ts';
import {
  reliableNetwork,
  selectClaims,
  lookUp,
  prose,
  within,
} from '../../../shared/vocabulary.ts';
import { MASTER, nodeNames } from '../cluster.ts';
import { lesson } from './lesson.ts';
import { question } from './question.ts';
import { createRedisCluster } from '../through-redis.ts';

interface VariantConfig {
  readonly lifetime: Micros;
  /** The master's timeout for each reply, or 0 for none. */
  readonly timeout: Micros;
}

const CONFIGS: Readonly<Record<string, VariantConfig>> = {
  'no-expiry': { lifetime: 0, timeout: 0 },
  'time-limit': { lifetime: 0, timeout: seconds(1) },
  expiring: { lifetime: seconds(1), timeout: 0 },
};

const WORKERS = nodeNames(3);

const STARTS: Readonly<Record<string, Range>> = {
  worker_1: within(0, 50),
  worker_2: within(2000, 2030),
  worker_3: within(2060, 2100),
};

export const scenario: Scenario = {
  lesson,
  question,
  solution: { seed: 1, change: { do: 'fault', at: seconds(4), fault: crash('worker_2') } },
  build(variant): Cluster {
    const config = lookUp(CONFIGS, variant);
    const scatterTasks = ({ joining: peers }: StepResults) => {
      const { worker = [] } = peers as { readonly worker?: readonly string[] };
      const tasks = worker.map((name, index) => [name, `task ${index + 1}`] as const);
      return scatter({ tag: 'task', destination_payload_list: tasks, timeout: config.timeout });
    };
    return {
      nodes: createRedisCluster({
        workers: WORKERS,
        expected: 2,
        master: [
          inOrder({
            starting: rests(ms(2600)),
            joining: makeProxy,
            handingOut: scatterTasks,
            leaving: closeProxy,
          }),
        ],
        worker: (name) => [
          serving({
            starts: STARTS[name] ?? within(0, 0),
            work: within(20, 60),
          }),
        ],
        options: { entry_lifetime: config.lifetime },
      }),
      network: reliableNetwork,
      // By then worker_1 has registered in Redis and is waiting for a master.
      script: [at(ms(900), crash('worker_1'))],
      claims: selectClaims(lesson, variant, [
        waitsForTheDead(),
        waitsForever(),
        listsTheDead(MASTER),
        workIsDone(['worker_2']),
      ]),
      ends: seconds(9),
    };
  },
  whyNoModel: prose`This claim depends on elapsed time: only the dead worker’s entry must expire
    before the master reads the list.`,
};
