/** Scenario: training rounds, each of which ends when two of three workers have replied. */
import { ms } from '../../../sim-core/base/time.ts';
import type { PartCall } from '../../../sim-core/kernel/effects.ts';
import {
  batchMixesRounds,
  handlerIsCalled,
} from '../../../sim-core/protocols/maro/batch-claims.ts';
import { workIsDone } from '../../../sim-core/protocols/maro/call-claims.ts';
import { clearTable, isend, iscatter } from '../../../sim-core/protocols/maro/calls.ts';
import { dispatching } from '../../../sim-core/protocols/maro/programs/dispatching.ts';
import { serving } from '../../../sim-core/protocols/maro/programs/serving.ts';
import { registerTable } from '../../../sim-core/protocols/maro/table.machine.ts';
import type { Built, Scenario } from '../../../sim-core/run/scenario.ts';
import { calmConnections, claimsOf, lookUp, within } from '../../vocabulary.ts';
import { clusterOf, MASTER, namesOf, peersOf } from '../cluster.ts';
import { ONLINE, orderly, tasksTo } from '../orders.ts';
import { lesson } from './lesson.ts';
import { question } from './question.ts';

const WAYS: Readonly<Record<string, { readonly clears: boolean; readonly tags: boolean }>> = {
  untagged: { clears: false, tags: false },
  clear: { clears: true, tags: false },
  tagged: { clears: false, tags: true },
};

const EVALUATOR = 'evaluator';

export const scenario: Scenario = {
  lesson,
  question,
  build: (variant) => built(variant, 3),
  smallest: (variant) => ({
    ...built(variant, 2),
    ...orderly(
      namesOf(3),
      `${MASTER}>${EVALUATOR}`,
      `${EVALUATOR}>${MASTER}`,
      'program/work',
      ONLINE,
      ...tasksTo(namesOf(2)),
    ),
  }),
};

function built(variant: string, rounds: number): Built {
  const way = lookUp(WAYS, variant);
  const workers = namesOf(3);
  const tagOf = (round: number) => (way.tags ? `update.${round}` : 'update');
  const all = Array.from({ length: rounds }, (_, place) => place + 1);
  const round = (number: number): readonly PartCall[] => {
    if (number > rounds) return [];
    const tasks = workers.map((name) => [name, number] as const);
    return [iscatter({ tag: 'train', destination_payload_list: tasks })];
  };
  const events = way.tags
    ? Object.fromEntries(all.map((number) => [`on_update_${number}`, `worker:${tagOf(number)}:2`]))
    : { on_update: 'worker:update:2' };
  return {
    nodes: clusterOf({
      workers,
      master: [
        dispatching({
          work: within(1, 3),
          first: round(1),
          // The model is evaluated before the next round starts.
          calls: ({ handler, messages }) => {
            const done = Math.max(...messages.map(({ payload }) => Number(payload)));
            return handler === 'on_score'
              ? [...(way.clears ? [clearTable()] : []), ...round(done + 1)]
              : [isend({ tag: 'evaluate', destination: EVALUATOR, payload: done })];
          },
        }),
        registerTable({
          events: { ...events, on_score: `${EVALUATOR}:score:1` },
          peers: { ...peersOf({ workers }), [EVALUATOR]: [EVALUATOR] },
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
          answer: ({ payload }) => ({ tag: tagOf(Number(payload)), payload }),
        }),
      ],
    }),
    network: calmConnections,
    script: [],
    claims: claimsOf(lesson, variant, [batchMixesRounds(), handlerIsCalled(), workIsDone(workers)]),
    ends: ms(1000),
  };
}
