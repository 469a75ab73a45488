/**
 * Scenario: a notification for a worker. Variants differ in whether the master waits, and for what.
 */
import { ms, seconds } from '../../../sim-core/base/time.ts';
import { crash } from '../../../sim-core/network/faults.ts';
import {
  goesOnAtOnce,
  waitsForEver,
  workIsDone,
} from '../../../sim-core/protocols/maro/call-claims.ts';
import * as calls from '../../../sim-core/protocols/maro/calls.ts';
import { inOrder, rests, works } from '../../../sim-core/protocols/maro/programs/in-order.ts';
import { serving } from '../../../sim-core/protocols/maro/programs/serving.ts';
import type { PartCall } from '../../../sim-core/kernel/effects.ts';
import type { Built, Scenario } from '../../../sim-core/run/scenario.ts';
import { calmConnections, claimsOf, lookUp, within } from '../../vocabulary.ts';
import { clusterOf, MASTER, namesOf } from '../cluster.ts';
import { lesson } from './lesson.ts';
import { question } from './question.ts';
import { ONLINE, orderly } from '../orders.ts';

const news = { tag: 'news', payload: 'news', session_type: 'notification' } as const;
const toOne = { ...news, destination: 'worker_1' };

interface Way {
  readonly notify: () => PartCall;
  readonly answers: boolean;
}

const WAYS: Readonly<Record<string, Way>> = {
  send: { notify: () => calls.send(toOne), answers: false },
  isend: { notify: () => calls.isend(toOne), answers: false },
  answered: { notify: () => calls.send(toOne), answers: true },
  ibroadcast: {
    notify: () => calls.ibroadcast({ ...news, component_type: 'worker' }),
    answers: false,
  },
};

/**
 * Workers in the minimal model. The extra ones give enough interleavings with the one that reads.
 */
const WORKERS = namesOf(3);

export const scenario: Scenario = {
  lesson,
  question,
  solution: { seed: 1, change: { do: 'fault', at: ms(31), fault: crash('worker_1') } },
  build: (variant) => built(variant, namesOf(2)),
  // A broadcast reaches only workers that have already subscribed.
  smallest: (variant) => ({
    ...built(variant, WORKERS),
    ...orderly(WORKERS, ...(variant === 'ibroadcast' ? [ONLINE] : [])),
  }),
};

function built(variant: string, workers: readonly string[]): Built {
  const way = lookUp(WAYS, variant);
  const heard = variant === 'ibroadcast' ? workers : workers.slice(0, 1);
  return {
    nodes: clusterOf({
      workers,
      master: [
        inOrder({
          resting: rests(ms(30)),
          telling: way.notify,
          working: works(within(40, 40), 'its own'),
        }),
      ],
      worker: () => [
        serving({
          work: within(10, 20),
          answers: () => way.answers,
          answer: () => ({ tag: 'read' }),
        }),
      ],
    }),
    network: calmConnections,
    script: [],
    claims: claimsOf(lesson, variant, [waitsForEver(), goesOnAtOnce(MASTER), workIsDone(heard)]),
    ends: seconds(1),
  };
}
