/** Scenario: the six documented conditions in one table, and messages that match them. */
import { ms } from '../../../../sim-core/base/time.ts';
import type { EventExpression } from '../../conditions/condition.ts';
import { DOCUMENTED, DEFAULT_RULES, type Rules } from '../../conditions/register-table.ts';
import { everyMessageFails, handlerIsCalled } from '../../protocol/claims/batch-claims.ts';
import { workIsDone } from '../../protocol/claims/call-claims.ts';
import { isend } from '../../protocol/nodes/calls.ts';
import { component } from '../../protocol/index.ts';
import { dispatching } from '../../protocol/programs/dispatching.ts';
import { inOrder, rests } from '../../protocol/programs/in-order.ts';
import { training } from '../../protocol/programs/training.ts';
import { registerTable } from '../../protocol/nodes/table.machine.ts';
import type { Cluster, Scenario, Texts } from '../../../../sim-core/lesson/scenario.ts';
import { reliableNetwork, selectClaims, lookUp, within } from '../../../shared/vocabulary.ts';
import { lesson } from './lesson.ts';
import { question } from './question.ts';
import { MASTER } from '../cluster.ts';
import { getCondition } from '../condition.ts';
import { connectionMessages, ONLINE } from '../reductions.ts';

/** The conditions and their names, as printed in the documentation. */
const CONDITIONS: Readonly<Record<string, EventExpression>> = {
  unit_event_abs: 'worker:update:10',
  unit_event_rel: 'worker:update:60%',
  combined_event_and: ['worker_01:update:2', 'worker_02:update:3', 'AND'],
  combined_event_or: ['worker_03:update:1', 'worker_04:update:5', 'OR'],
  combined_event_mix: [
    ['worker_01:update:2', 'worker_02:update:3', 'AND'],
    'worker_03:update:1',
    'OR',
  ],
  rollout_event: 'master:rollout:1',
};

const RULES: Readonly<Record<string, Rules>> = { built: DEFAULT_RULES, documented: DOCUMENTED };

const LEARNER = 'learner';
const WORKERS = ['worker_01', 'worker_02', 'worker_03', 'worker_04'];
const PEERS = { worker: WORKERS, master: [MASTER] };

export const scenario: Scenario = {
  lesson,
  question,
  solution: { seed: 1, texts: { condition: 'worker:update:2 AND master:rollout:1' } },
  build: (variant, _parameters, texts) => buildCluster(variant, texts, 3),
  minimalModel: (variant) => ({
    ...buildCluster(variant, {}, 1),
    disabled: [],
    keepsEager: true,
    eager: [
      ONLINE,
      'program/work',
      'program/resting',
      ...connectionMessages([MASTER, ...WORKERS], LEARNER),
    ],
  }),
};

/** @param updates the number that each worker sends */
function buildCluster(variant: string, texts: Texts, updates: number): Cluster {
  const rules = lookUp(RULES, variant);
  const typed = getCondition(texts, '');
  const toLearner = { expected_peers: { [LEARNER]: 1 }, knows: { [LEARNER]: [LEARNER] } };
  const rollout = isend({ tag: 'rollout', destination: LEARNER, payload: 'begin' });
  return {
    nodes: [
      component(MASTER, {
        component_type: MASTER,
        group: 'master',
        ...toLearner,
        runs: [inOrder({ resting: rests(ms(20)), telling: () => rollout })],
      }),
      component(LEARNER, {
        component_type: LEARNER,
        group: 'learner',
        expected_peers: { worker: 4, master: 1 },
        knows: PEERS,
        runs: [
          dispatching({ work: within(1, 2), catches: true }),
          registerTable({ events: typed === '' ? CONDITIONS : { typed }, peers: PEERS, rules }),
        ],
      }),
      ...WORKERS.map((name) =>
        component(name, {
          component_type: 'worker',
          ...toLearner,
          runs: [training({ master: LEARNER, updates, work: within(20, 60) })],
        }),
      ),
    ],
    network: reliableNetwork,
    script: [],
    claims: selectClaims(lesson, variant, [
      everyMessageFails(),
      handlerIsCalled(),
      workIsDone(WORKERS),
    ]),
    ends: ms(400),
  };
}
