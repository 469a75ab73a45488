/** Scenario: workers send updates at their own rates, and the master waits for three. */
import { ms } from '../../../../sim-core/base/time.ts';
import type { Rules } from '../../conditions/register-table.ts';
import { firedWithoutEveryone, handlerIsCalled } from '../../protocol/claims/batch-claims.ts';
import { workIsDone } from '../../protocol/claims/call-claims.ts';
import { ibroadcast } from '../../protocol/nodes/calls.ts';
import { dispatching } from '../../protocol/programs/dispatching.ts';
import { serving } from '../../protocol/programs/serving.ts';
import { training } from '../../protocol/programs/training.ts';
import { registerTable } from '../../protocol/nodes/table.machine.ts';
import type { Cluster, Scenario, Texts } from '../../../../sim-core/lesson/scenario.ts';
import {
  reliableNetwork,
  selectClaims,
  minimalModel,
  lookUp,
  within,
} from '../../../shared/vocabulary.ts';
import { createCluster, MASTER, nodeNames, groupPeers } from '../cluster.ts';
import { getCondition } from '../condition.ts';
import { lesson } from './lesson.ts';
import { question } from './question.ts';
import { ONLINE, eagerConnections } from '../reductions.ts';

interface VariantConfig {
  readonly counts: Rules['counts'];
  /** True if the master requests updates by broadcast. Otherwise workers send them unprompted. */
  readonly asks: boolean;
}

const CONFIGS: Readonly<Record<string, VariantConfig>> = {
  count: { counts: 'messages', asks: false },
  senders: { counts: 'senders', asks: false },
  'of-a-broadcast': { counts: 'senders', asks: true },
};

const WORKERS = nodeNames(3);

/** This worker takes a third as long as the others. */
const FAST = 'worker_1';

export const scenario: Scenario = {
  lesson,
  question,
  solution: {
    seed: 3,
    texts: { condition: 'worker_1:update:1 AND worker_2:update:1 AND worker_3:update:1' },
  },
  build: (variant, _parameters, texts) => buildCluster(variant, texts, 3),
  minimalModel: (variant) =>
    variant === 'of-a-broadcast'
      ? minimalModel(buildCluster(variant, {}, 3), eagerConnections(WORKERS, ONLINE))
      : { ...buildCluster(variant, {}, 3), ...eagerConnections(WORKERS, ONLINE, 'program/work') },
};

/** @param updates the number that each worker sends unprompted */
function buildCluster(variant: string, texts: Texts, updates: number): Cluster {
  const config = lookUp(CONFIGS, variant);
  // A broadcast reaches only one component type, so the workers share a type in the variant that
  // broadcasts.
  const types = { workers: WORKERS, ownTypes: !config.asks };
  const train = ibroadcast({ component_type: 'worker', tag: 'train' });
  return {
    nodes: createCluster({
      ...types,
      master: [
        dispatching({ work: within(5, 10), first: config.asks ? [train] : [], starts: ms(20) }),
        registerTable({
          events: { on_update: getCondition(texts, '*:update:3') },
          peers: groupPeers(types),
          rules: { counts: config.counts },
        }),
      ],
      worker: (name) => {
        const work = name === FAST ? within(10, 20) : within(30, 60);
        return [
          config.asks
            ? serving({ work, answer: () => ({ tag: 'update' }) })
            : training({ master: MASTER, updates, work }),
        ];
      },
    }),
    network: reliableNetwork,
    script: [],
    claims: selectClaims(lesson, variant, [
      firedWithoutEveryone(WORKERS),
      handlerIsCalled(),
      workIsDone(WORKERS),
    ]),
  };
}
