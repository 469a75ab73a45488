/** Scenario: training rounds, each of which ends when two of three workers have replied. */
import { ms } from '../../../../sim-core/base/time.ts';
import type { PartCall } from '../../../../sim-core/kernel/parts/effects.ts';
import { batchMixesRounds, handlerIsCalled } from '../../protocol/claims/batch-claims.ts';
import { workIsDone } from '../../protocol/claims/call-claims.ts';
import { clearTable, isend, iscatter } from '../../protocol/nodes/calls.ts';
import { dispatching } from '../../protocol/programs/dispatching.ts';
import { serving } from '../../protocol/programs/serving.ts';
import { registerTable } from '../../protocol/nodes/table.machine.ts';
import type { Cluster, Scenario } from '../../../../sim-core/lesson/scenario.ts';
import { reliableNetwork, selectClaims, lookUp, within } from '../../../shared/vocabulary.ts';
import { createCluster, MASTER, nodeNames, groupPeers } from '../cluster.ts';
import { ONLINE, eagerConnections, tasksTo } from '../reductions.ts';
import { lesson } from './lesson.ts';
import { question } from './question.ts';

const CONFIGS: Readonly<Record<string, { readonly clears: boolean; readonly tags: boolean }>> = {
  untagged: { clears: false, tags: false },
  clear: { clears: true, tags: false },
  tagged: { clears: false, tags: true },
};

const EVALUATOR = 'evaluator';

export const scenario: Scenario = {
  lesson,
  question,
  build: (variant) => buildCluster(variant, 3),
  minimalModel: (variant) => ({
    ...buildCluster(variant, 2),
    ...eagerConnections(
      nodeNames(3),
      `${MASTER}>${EVALUATOR}`,
      `${EVALUATOR}>${MASTER}`,
      'program/work',
      ONLINE,
      ...tasksTo(nodeNames(2)),
    ),
  }),
};

function buildCluster(variant: string, rounds: number): Cluster {
  const config = lookUp(CONFIGS, variant);
  const workers = nodeNames(3);
  const getTag = (round: number) => (config.tags ? `update.${round}` : 'update');
  const roundNumbers = Array.from({ length: rounds }, (_, index) => index + 1);
  const round = (number: number): readonly PartCall[] => {
    if (number > rounds) return [];
    const tasks = workers.map((name) => [name, number] as const);
    return [iscatter({ tag: 'train', destination_payload_list: tasks })];
  };
  const events = config.tags
    ? Object.fromEntries(
        roundNumbers.map((number) => [`on_update_${number}`, `worker:${getTag(number)}:2`]),
      )
    : { on_update: 'worker:update:2' };
  return {
    nodes: createCluster({
      workers,
      master: [
        dispatching({
          work: within(1, 3),
          first: round(1),
          // The model is evaluated before the next round starts.
          calls: ({ handler, messages }) => {
            const done = Math.max(...messages.map(({ payload }) => Number(payload)));
            return handler === 'on_score'
              ? [...(config.clears ? [clearTable()] : []), ...round(done + 1)]
              : [isend({ tag: 'evaluate', destination: EVALUATOR, payload: done })];
          },
        }),
        registerTable({
          events: { ...events, on_score: `${EVALUATOR}:score:1` },
          peers: { ...groupPeers({ workers }), [EVALUATOR]: [EVALUATOR] },
        }),
      ],
      other: {
        name: EVALUATOR,
        runs: [
          serving({
            work: within(5, 15),
            answer: ({ payload }) => ({ tag: 'score', payload }),
          }),
        ],
      },
      worker: () => [
        serving({
          work: within(20, 80),
          answer: ({ payload }) => ({ tag: getTag(Number(payload)), payload }),
        }),
      ],
    }),
    network: reliableNetwork,
    script: [],
    claims: selectClaims(lesson, variant, [
      batchMixesRounds(),
      handlerIsCalled(),
      workIsDone(workers),
    ]),
    ends: ms(1000),
  };
}
