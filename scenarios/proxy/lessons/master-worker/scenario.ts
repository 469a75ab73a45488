/** Scenario: a master has a task for each worker. Variants differ in the calls that it uses. */
import { assert } from '../../../../sim-core/base/assert.ts';
import { ms, seconds } from '../../../../sim-core/base/time.ts';
import { at } from '../../../../sim-core/kernel/schedule/script.ts';
import { crash } from '../../../../sim-core/network/faults.ts';
import { waitsForItsTurn, waitsForTheDead, workIsDone } from '../../protocol/claims/call-claims.ts';
import * as calls from '../../protocol/nodes/calls.ts';
import { packings, untilTheLastReply } from '../../protocol/claims/measures.ts';
import { inOrder, rests, works, type Step } from '../../protocol/programs/in-order.ts';
import { serving } from '../../protocol/programs/serving.ts';
import type { Cluster, Scenario } from '../../../../sim-core/lesson/scenario.ts';
import { reliableNetwork, selectClaims, within } from '../../../shared/vocabulary.ts';
import { createCluster, MASTER, nodeNames } from '../cluster.ts';
import { lesson } from './lesson.ts';
import { question } from './question.ts';
import { ONLINE, eagerConnections, tasksTo } from '../reductions.ts';

const WORKERS = nodeNames(3);

export const scenario: Scenario = {
  lesson,
  question,
  solution: { seed: 1, change: { do: 'fault', at: ms(60), fault: crash('worker_2') } },
  build: (variant) => buildCluster(variant, WORKERS),
  minimalModel: (variant) => ({
    ...buildCluster(variant, WORKERS),
    // The master's own work finishes immediately.
    ...eagerConnections(WORKERS, ONLINE, 'program/working', ...tasksTo(WORKERS.slice(0, 2))),
  }),
};

function buildCluster(variant: string, workers: readonly string[]): Cluster {
  const crashesWorker = variant === 'broadcast';
  return {
    nodes: createCluster({
      workers,
      master: [inOrder({ resting: rests(ms(30)), ...createSteps(variant, workers) })],
      worker: () => [serving({ work: within(40, 90), answer: addUp })],
    }),
    network: reliableNetwork,
    script: crashesWorker ? [at(ms(25), crash('worker_2'))] : [],
    claims: selectClaims(lesson, variant, [
      waitsForItsTurn(MASTER),
      waitsForTheDead(),
      workIsDone(workers),
    ]),
    measures: [untilTheLastReply(MASTER, SUM, workers.length), packings(MASTER, SUM)],
    ends: seconds(2),
  };
}

/** The task from the documentation: summing a list. */
const SUM = 'sum';

function threeFrom(first: number): readonly number[] {
  return [first, first + 1, first + 2];
}

function addUp({ payload }: calls.Message): calls.Reply {
  const sum = (payload as readonly number[]).reduce((all, one) => all + one, 0);
  return { tag: 'done', payload: sum };
}

const masterWork = works(within(20, 20), 'its own');

type Steps = Readonly<Record<string, Step>>;

function createSteps(variant: string, workers: readonly string[]): Steps {
  // Each worker sums three numbers: 0, 1, 2 for the first, then 3, 4, 5 and 6, 7, 8.
  const tasks = workers.map((name, index) => [name, threeFrom(index * 3)] as const);
  const all = { component_type: 'worker', tag: SUM, payload: threeFrom(0) };
  const scatterArgs = { tag: SUM, destination_payload_list: tasks };
  switch (variant) {
    case 'send':
      return Object.fromEntries(
        tasks.map(([destination, payload], index): [string, Step] => [
          `sending${index + 1}`,
          () => calls.send({ tag: SUM, destination, payload }),
        ]),
      );
    case 'isend':
      return {
        ...Object.fromEntries(
          tasks.map(([destination, payload], index): [string, Step] => [
            `sending${index + 1}`,
            () => calls.isend({ tag: SUM, destination, payload }),
          ]),
        ),
        working: masterWork,
        collecting: (results) =>
          calls.receiveById(tasks.flatMap((_, n) => results[`sending${n + 1}`] as string)),
      };
    case 'scatter':
      return { scattering: () => calls.scatter(scatterArgs) };
    case 'iscatter':
      return {
        scattering: () => calls.iscatter(scatterArgs),
        working: masterWork,
        collecting: ({ scattering = null }) => calls.receiveById(scattering),
      };
    case 'broadcast':
      return { broadcasting: () => calls.broadcast(all) };
    case 'ibroadcast':
      return {
        broadcasting: () => calls.ibroadcast(all),
        working: masterWork,
        collecting: ({ broadcasting = null }) => calls.receiveById(broadcasting),
      };
    default:
      assert(false, `unknown variant: ${variant}`);
  }
}
