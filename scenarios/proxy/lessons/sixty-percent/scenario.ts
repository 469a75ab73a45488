/** Scenario: a master acts when enough of its workers have replied. Each worker replies once. */
import { ms } from '../../../../sim-core/base/time.ts';
import type { EventExpression } from '../../conditions/condition.ts';
import type { Rules } from '../../conditions/register-table.ts';
import {
  firesTooEarly,
  hidesWhatStandsAfterIt,
  neverFires,
} from '../../protocol/claims/batch-claims.ts';
import { workIsDone } from '../../protocol/claims/call-claims.ts';
import { iscatter } from '../../protocol/nodes/calls.ts';
import { dispatching } from '../../protocol/programs/dispatching.ts';
import { serving } from '../../protocol/programs/serving.ts';
import { registerTable } from '../../protocol/nodes/table.machine.ts';
import type { Cluster, Scenario, Texts } from '../../../../sim-core/lesson/scenario.ts';
import { reliableNetwork, selectClaims, lookUp, within } from '../../../shared/vocabulary.ts';
import { createCluster, nodeNames, groupPeers } from '../cluster.ts';
import { getRequiredCount, getCondition } from '../condition.ts';
import { ONLINE, eagerConnections, tasksTo } from '../reductions.ts';
import { lesson } from './lesson.ts';
import { question } from './question.ts';

interface VariantConfig {
  readonly event: EventExpression;
  readonly rounds: Rules['rounds'];
  /** Number of replies that the condition requires, taken literally. */
  readonly required: (workers: number) => number;
  /** If omitted, the user's parameter sets it. */
  readonly workers?: number;
}

const sixty = (workers: number) => Math.ceil((workers * 60) / 100);

const CONFIGS: Readonly<Record<string, VariantConfig>> = {
  'rounded-down': { event: 'worker:update:60%', rounds: 'down', required: sixty },
  'one-worker': { event: 'worker:update:60%', rounds: 'down', required: sixty, workers: 1 },
  'rounded-up': { event: 'worker:update:60%', rounds: 'up', required: sixty },
  all: { event: 'worker:update:100%', rounds: 'down', required: (workers) => workers },
  'zero-first': {
    event: ['worker:alarm:10%', 'worker:update:100%', 'OR'],
    rounds: 'down',
    required: (workers) => workers,
  },
  'ten-of-two': { event: 'worker:update:10', rounds: 'down', required: () => 10, workers: 2 },
};

export const scenario: Scenario = {
  lesson,
  question,
  build: (variant, { workers = 4 }, texts) => buildCluster(variant, workers, texts),
  minimalModel: (variant) => ({
    ...buildCluster(variant, 3, {}),
    ...eagerConnections(nodeNames(3), ONLINE, ...tasksTo(nodeNames(2))),
  }),
};

function buildCluster(variant: string, count: number, texts: Texts): Cluster {
  const config = lookUp(CONFIGS, variant);
  const workers = nodeNames(config.workers ?? count);
  const tasks = workers.map((name) => [name, 'train'] as const);
  const first = iscatter({ tag: 'train', destination_payload_list: tasks });
  return {
    nodes: createCluster({
      workers,
      master: [
        dispatching({ work: within(5, 10), first: [first] }),
        registerTable({
          events: { on_update: getCondition(texts, config.event) },
          peers: groupPeers({ workers }),
          rules: { rounds: config.rounds },
        }),
      ],
      worker: () => [serving({ work: within(20, 80), answer: () => ({ tag: 'update' }) })],
    }),
    network: reliableNetwork,
    script: [],
    claims: selectClaims(lesson, variant, [
      firesTooEarly(
        getRequiredCount(texts, groupPeers({ workers }), config.required(workers.length)),
      ),
      neverFires(workers),
      hidesWhatStandsAfterIt(workers),
      workIsDone(workers),
    ]),
    ends: ms(400),
  };
}
