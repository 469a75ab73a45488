/** Scenario: a register table and three types of peer whose names have a word in common. */
import { ms } from '../../../../sim-core/base/time.ts';
import type { Rules } from '../../conditions/register-table.ts';
import { handlerIsCalled, strangerCounted } from '../../protocol/claims/batch-claims.ts';
import { workIsDone } from '../../protocol/claims/call-claims.ts';
import { component } from '../../protocol/index.ts';
import { dispatching } from '../../protocol/programs/dispatching.ts';
import { training } from '../../protocol/programs/training.ts';
import { registerTable } from '../../protocol/nodes/table.machine.ts';
import type { Cluster, Scenario, Texts } from '../../../../sim-core/lesson/scenario.ts';
import { reliableNetwork, selectClaims, lookUp, within } from '../../../shared/vocabulary.ts';
import { MASTER } from '../cluster.ts';
import { getCondition } from '../condition.ts';
import { ONLINE, eagerConnections } from '../reductions.ts';
import { lesson } from './lesson.ts';
import { question } from './question.ts';

const SOURCES: Readonly<Record<string, Rules['sources']>> = {
  anywhere: 'in the name',
  prefix: 'longest prefix',
  type: 'type',
};

const PEERS = {
  worker: ['worker_1', 'worker_2'],
  coworker: ['coworker_9'],
  worker_eval: ['worker_eval_1'],
};

export const scenario: Scenario = {
  lesson,
  question,
  build: (variant, _parameters, texts) => buildCluster(variant, texts, 1),
  minimalModel: (variant) => ({
    ...buildCluster(variant, {}, 2),
    ...eagerConnections(Object.values(PEERS).flat(), ONLINE, 'program/work'),
  }),
};

/** @param updates the number that each worker sends; the other peers send one */
function buildCluster(variant: string, texts: Texts, updates: number): Cluster {
  const sources = lookUp(SOURCES, variant);
  const names = Object.entries(PEERS).flatMap(([type, all]) =>
    all.map((name) => [type, name] as const),
  );
  const expected_peers = { worker: 2, coworker: 1, worker_eval: 1 };
  return {
    nodes: [
      component(MASTER, {
        component_type: MASTER,
        group: 'master',
        expected_peers,
        knows: PEERS,
        runs: [
          dispatching({ work: within(1, 3) }),
          registerTable({
            events: {
              on_update: getCondition(texts, 'worker:update:2'),
              on_evaluation: 'worker_eval:update:1',
            },
            peers: PEERS,
            rules: { sources },
          }),
        ],
      }),
      ...names.map(([component_type, name]) =>
        component(name, {
          component_type,
          group: 'peers',
          knows: { [MASTER]: [MASTER] },
          expected_peers: { [MASTER]: 1 },
          runs: [
            training({
              master: MASTER,
              work: within(20, 60),
              updates: component_type === 'worker' ? updates : 1,
            }),
          ],
        }),
      ),
    ],
    network: reliableNetwork,
    script: [],
    claims: selectClaims(lesson, variant, [
      strangerCounted('on_update', PEERS.worker),
      handlerIsCalled(),
      workIsDone(PEERS.worker),
    ]),
    ends: ms(300),
  };
}
