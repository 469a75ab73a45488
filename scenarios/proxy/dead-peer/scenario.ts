/** Scenario: a worker is killed and replaced. Its Redis entry either stays or expires. */
import type { Range } from '../../../sim-core/base/integers.ts';
import { ms, seconds, type Micros } from '../../../sim-core/base/time.ts';
import { at } from '../../../sim-core/kernel/script.ts';
import { crash } from '../../../sim-core/network/faults.ts';
import {
  waitsForEver,
  waitsForTheDead,
  workIsDone,
} from '../../../sim-core/protocols/maro/call-claims.ts';
import { closeProxy, makeProxy, scatter } from '../../../sim-core/protocols/maro/calls.ts';
import { listsTheDead } from '../../../sim-core/protocols/maro/process-claims.ts';
import { inOrder, rests, type Known } from '../../../sim-core/protocols/maro/programs/in-order.ts';
import { serving } from '../../../sim-core/protocols/maro/programs/serving.ts';
import type { Built, Scenario } from '../../../sim-core/run/scenario.ts';
import { calmConnections, claimsOf, lookUp, prose, within } from '../../vocabulary.ts';
import { MASTER, namesOf } from '../cluster.ts';
import { lesson } from './lesson.ts';
import { question } from './question.ts';
import { joining } from '../through-redis.ts';

interface Way {
  readonly lifetime: Micros;
  /** The master's timeout for each reply, or 0 for none. */
  readonly timeout: Micros;
}

const WAYS: Readonly<Record<string, Way>> = {
  'no-expiry': { lifetime: 0, timeout: 0 },
  'time-limit': { lifetime: 0, timeout: seconds(1) },
  expiring: { lifetime: seconds(1), timeout: 0 },
};

const WORKERS = namesOf(3);

const STARTS: Readonly<Record<string, Range>> = {
  worker_1: within(0, 50),
  worker_2: within(2000, 2030),
  worker_3: within(2060, 2100),
};

export const scenario: Scenario = {
  lesson,
  question,
  solution: { seed: 1, change: { do: 'fault', at: seconds(4), fault: crash('worker_2') } },
  build(variant): Built {
    const way = lookUp(WAYS, variant);
    const handOut = ({ joining: peers }: Known) => {
      const { worker = [] } = peers as { readonly worker?: readonly string[] };
      const tasks = worker.map((name, place) => [name, `task ${place + 1}`] as const);
      return scatter({ tag: 'task', destination_payload_list: tasks, timeout: way.timeout });
    };
    return {
      nodes: joining({
        workers: WORKERS,
        expected: 2,
        master: [
          inOrder({
            starting: rests(ms(2600)),
            joining: makeProxy,
            handingOut: handOut,
            leaving: closeProxy,
          }),
        ],
        worker: (name) => [
          serving({
            starts: STARTS[name] ?? within(0, 0),
            work: within(20, 60),
          }),
        ],
        options: { entry_lifetime: way.lifetime },
      }),
      network: calmConnections,
      // By then worker_1 has registered in Redis and is waiting for a master.
      script: [at(ms(900), crash('worker_1'))],
      claims: claimsOf(lesson, variant, [
        waitsForTheDead(),
        waitsForEver(),
        listsTheDead(MASTER),
        workIsDone(['worker_2']),
      ]),
      ends: seconds(9),
    };
  },
  whyNoSmallest: prose`This claim depends on elapsed time: only the dead worker’s entry must expire
    before the master reads the list.`,
};
