/** Scenario: the master sends a request from its update handler while another worker checks in. */
import { ms } from '../../../../sim-core/base/time.ts';
import type { PartCall } from '../../../../sim-core/kernel/parts/effects.ts';
import { handlerIsCalled } from '../../protocol/claims/batch-claims.ts';
import { arrivedAndNeverHandled, waitsForever } from '../../protocol/claims/call-claims.ts';
import { isend, reply, send } from '../../protocol/nodes/calls.ts';
import { dispatching } from '../../protocol/programs/dispatching.ts';
import { inOrder, rests } from '../../protocol/programs/in-order.ts';
import { serving } from '../../protocol/programs/serving.ts';
import { registerTable } from '../../protocol/nodes/table.machine.ts';
import type { Cluster, Scenario } from '../../../../sim-core/lesson/scenario.ts';
import { reliableNetwork, selectClaims, lookUp, within } from '../../../shared/vocabulary.ts';
import { createCluster, MASTER, nodeNames, groupPeers } from '../cluster.ts';
import { ONLINE, eagerConnections } from '../reductions.ts';
import { lesson } from './lesson.ts';
import { question } from './question.ts';

const WORKERS = nodeNames(2);

const request = { tag: 'question', destination: 'worker_1' } as const;

/** For each variant, the call that the update handler uses to request more data. */
const CONFIGS: Readonly<Record<string, () => PartCall>> = {
  nested: () => send(request),
  'one-loop': () => isend(request),
};

export const scenario: Scenario = {
  lesson,
  question,
  build: (variant, { work = 20 }) => buildCluster(variant, ms(70), work),
  minimalModel: (variant) => ({
    ...buildCluster(variant, 0, 20),
    ...eagerConnections(WORKERS, ONLINE),
  }),
};

/**
 * @param spread worker_2 checks in within this time
 * @param work approximate time that worker_1 takes to reply, in milliseconds
 */
function buildCluster(variant: string, spread: number, work: number): Cluster {
  const requestMore = lookUp(CONFIGS, variant);
  const update = isend({ tag: 'update', destination: MASTER, session_type: 'notification' });
  const checkIn = send({ tag: 'check_in', destination: MASTER });
  return {
    nodes: createCluster({
      workers: WORKERS,
      master: [
        dispatching({
          work: within(1, 2),
          calls: ({ handler, messages: [message] }) => {
            if (handler === 'on_update') return [requestMore()];
            return handler === 'on_check_in' && message ? [reply(message, { tag: 'welcome' })] : [];
          },
        }),
        registerTable({
          events: {
            on_update: 'worker:update:1',
            on_check_in: 'worker:check_in:1',
            on_answer: 'worker:answer:1',
          },
          peers: groupPeers({ workers: WORKERS }),
        }),
      ],
      worker: (name) =>
        name === 'worker_1'
          ? [
              serving({
                first: { after: within(20, 30), calls: () => update },
                work: within(work - 5, work + 5),
                answer: () => ({ tag: 'answer' }),
              }),
            ]
          : [inOrder({ resting: rests(ms(20), ms(20) + spread), checkingIn: () => checkIn })],
    }),
    network: reliableNetwork,
    script: [],
    claims: selectClaims(lesson, variant, [
      arrivedAndNeverHandled(),
      waitsForever(),
      handlerIsCalled(),
    ]),
    ends: ms(500),
  };
}
