/** Scenario: a worker acknowledges a task before doing it, and the master waits for one reply. */
import { ms } from '../../../../sim-core/base/time.ts';
import { crash } from '../../../../sim-core/network/faults.ts';
import { ackTakenForTheResult, workIsDone } from '../../protocol/claims/call-claims.ts';
import * as calls from '../../protocol/nodes/calls.ts';
import type { Message, Version } from '../../protocol/nodes/messages.ts';
import { workerExits } from '../../protocol/claims/process-claims.ts';
import { inOrder, rests, type Step } from '../../protocol/programs/in-order.ts';
import { serving } from '../../protocol/programs/serving.ts';
import type { Cluster, Scenario } from '../../../../sim-core/lesson/scenario.ts';
import { reliableNetwork, selectClaims, lookUp, within } from '../../../shared/vocabulary.ts';
import { lesson } from './lesson.ts';
import { question } from './question.ts';
import { createCluster, MASTER, nodeNames } from '../cluster.ts';
import { eagerConnections } from '../reductions.ts';

interface VariantConfig {
  readonly version: Version;
  readonly steps: Readonly<Record<string, Step>>;
}

const task = { tag: 'task', destination: 'worker_1', payload: 'the task' } as const;

const CONFIGS: Readonly<Record<string, VariantConfig>> = {
  'v0.1': { version: 'v0.1', steps: { sending: () => calls.send(task) } },
  'v0.3': { version: 'v0.3', steps: { sending: () => calls.send(task) } },
  'by-stage': {
    version: 'v0.1',
    steps: {
      sending: () => calls.isend(task),
      collecting: {
        calls: ({ sending = null }) => calls.receiveById(sending),
        until: (replies) => (replies as readonly Message[])[0]?.session_stage === 'task_complete',
      },
    },
  },
};

export const scenario: Scenario = {
  lesson,
  question,
  solution: { seed: 1, change: { do: 'fault', at: ms(40), fault: crash('worker_1') } },
  build: (variant) => buildCluster(variant, 1),
  minimalModel: (variant) => ({ ...buildCluster(variant, 3), ...eagerConnections(nodeNames(3)) }),
};

/** @param workers the number of workers; the first gets the task */
function buildCluster(variant: string, workers: number): Cluster {
  const config = lookUp(CONFIGS, variant);
  return {
    nodes: createCluster({
      workers: nodeNames(workers),
      master: [inOrder({ resting: rests(ms(20)), ...config.steps })],
      worker: () => [serving({ work: within(30, 60), acknowledges: true })],
      options: { version: config.version },
    }),
    network: reliableNetwork,
    script: [],
    claims: selectClaims(lesson, variant, [
      ackTakenForTheResult(),
      workerExits(MASTER),
      workIsDone(['worker_1']),
    ]),
    ends: ms(500),
  };
}
