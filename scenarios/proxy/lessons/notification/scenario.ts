/**
 * Scenario: a notification for a worker. Variants differ in whether the master waits, and for what.
 */
import { ms, seconds } from '../../../../sim-core/base/time.ts';
import { crash } from '../../../../sim-core/network/faults.ts';
import { goesOnAtOnce, waitsForever, workIsDone } from '../../protocol/claims/call-claims.ts';
import * as calls from '../../protocol/nodes/calls.ts';
import { inOrder, rests, works } from '../../protocol/programs/in-order.ts';
import { serving } from '../../protocol/programs/serving.ts';
import type { PartCall } from '../../../../sim-core/kernel/parts/effects.ts';
import type { Cluster, Scenario } from '../../../../sim-core/lesson/scenario.ts';
import { reliableNetwork, selectClaims, lookUp, within } from '../../../shared/vocabulary.ts';
import { createCluster, MASTER, nodeNames } from '../cluster.ts';
import { lesson } from './lesson.ts';
import { question } from './question.ts';
import { ONLINE, eagerConnections } from '../reductions.ts';

const news = { tag: 'news', payload: 'news', session_type: 'notification' } as const;
const toOne = { ...news, destination: 'worker_1' };

interface VariantConfig {
  readonly notify: () => PartCall;
  readonly answers: boolean;
}

const CONFIGS: Readonly<Record<string, VariantConfig>> = {
  send: { notify: () => calls.send(toOne), answers: false },
  isend: { notify: () => calls.isend(toOne), answers: false },
  answered: { notify: () => calls.send(toOne), answers: true },
  ibroadcast: {
    notify: () => calls.ibroadcast({ ...news, component_type: 'worker' }),
    answers: false,
  },
};

/**
 * Workers in the minimal model. The extra workers add enough interleavings with the worker that
 * reads the notification.
 */
const WORKERS = nodeNames(3);

export const scenario: Scenario = {
  lesson,
  question,
  solution: { seed: 1, change: { do: 'fault', at: ms(31), fault: crash('worker_1') } },
  build: (variant) => buildCluster(variant, nodeNames(2)),
  // A broadcast reaches only workers that have already subscribed.
  minimalModel: (variant) => ({
    ...buildCluster(variant, WORKERS),
    ...eagerConnections(WORKERS, ...(variant === 'ibroadcast' ? [ONLINE] : [])),
  }),
};

function buildCluster(variant: string, workers: readonly string[]): Cluster {
  const config = lookUp(CONFIGS, variant);
  const recipients = variant === 'ibroadcast' ? workers : workers.slice(0, 1);
  return {
    nodes: createCluster({
      workers,
      master: [
        inOrder({
          resting: rests(ms(30)),
          telling: config.notify,
          working: works(within(40, 40), 'its own'),
        }),
      ],
      worker: () => [
        serving({
          work: within(10, 20),
          answers: () => config.answers,
          answer: () => ({ tag: 'read' }),
        }),
      ],
    }),
    network: reliableNetwork,
    script: [],
    claims: selectClaims(lesson, variant, [
      waitsForever(),
      goesOnAtOnce(MASTER),
      workIsDone(recipients),
    ]),
    ends: seconds(1),
  };
}
