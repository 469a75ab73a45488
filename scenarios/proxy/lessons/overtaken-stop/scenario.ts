/** Scenario: a master stops its workers and then sends one more task. */
import { ms } from '../../../../sim-core/base/time.ts';
import { waitsForever, workIsDone, worksAfterStop } from '../../protocol/claims/call-claims.ts';
import { ibroadcast, isend, iscatter } from '../../protocol/nodes/calls.ts';
import { inOrder, rests, type Step } from '../../protocol/programs/in-order.ts';
import { serving } from '../../protocol/programs/serving.ts';
import type { Cluster, Scenario } from '../../../../sim-core/lesson/scenario.ts';
import { reliableNetwork, selectClaims, lookUp, within } from '../../../shared/vocabulary.ts';
import { createCluster, MASTER, nodeNames } from '../cluster.ts';
import { ONLINE, eagerConnections, tasksTo } from '../reductions.ts';
import { lesson } from './lesson.ts';
import { question } from './question.ts';

const WORKERS = nodeNames(2);
const LATE = 'task 3';
const stop = { tag: 'stop', session_type: 'notification' } as const;

const CONFIGS: Readonly<Record<string, Step>> = {
  broadcast: () => ibroadcast({ ...stop, component_type: 'worker' }),
  unicast: () =>
    iscatter({ ...stop, destination_payload_list: WORKERS.map((name) => [name, null] as const) }),
};

export const scenario: Scenario = {
  lesson,
  question,
  build: (variant) => buildCluster(variant, ms(60)),
  minimalModel: (variant) => ({
    ...buildCluster(variant, 0),
    ...eagerConnections(
      WORKERS,
      ONLINE,
      ...tasksTo(WORKERS),
      ...WORKERS.map((name) => `${name}>${MASTER}:check_out`),
    ),
  }),
};

/** @param spread the master sends the stop message within this time */
function buildCluster(variant: string, spread: number): Cluster {
  const stopping = lookUp(CONFIGS, variant);
  const tasks = WORKERS.map((name, index) => [name, `task ${index + 1}`] as const);
  return {
    nodes: createCluster({
      workers: WORKERS,
      master: [
        inOrder({
          resting: rests(ms(25)),
          handingOut: () => iscatter({ tag: 'task', destination_payload_list: tasks }),
          waiting: rests(ms(30), ms(30) + spread),
          stopping,
          handingOutLate: () => isend({ tag: 'task', destination: 'worker_1', payload: LATE }),
        }),
      ],
      worker: () => [serving({ work: within(40, 70), stopsAt: 'stop' })],
    }),
    network: reliableNetwork,
    script: [],
    claims: selectClaims(lesson, variant, [
      worksAfterStop(LATE),
      waitsForever(),
      workIsDone(WORKERS),
    ]),
    ends: ms(500),
  };
}
