/** Scenario: `dist` makes a local class remote. Variants differ in the MARO version. */
import { ms } from '../../../../sim-core/base/time.ts';
import { allAsk, waitsForever } from '../../protocol/claims/call-claims.ts';
import { isend, receiveById, reply } from '../../protocol/nodes/calls.ts';
import { untilItIsHandled } from '../../protocol/claims/measures.ts';
import type { Version } from '../../protocol/nodes/messages.ts';
import { loopEnds } from '../../protocol/claims/process-claims.ts';
import { dispatching, type DispatchOptions } from '../../protocol/programs/dispatching.ts';
import { inOrder, rests } from '../../protocol/programs/in-order.ts';
import { registerTable } from '../../protocol/nodes/table.machine.ts';
import type { Cluster, Scenario } from '../../../../sim-core/lesson/scenario.ts';
import { reliableNetwork, selectClaims, lookUp, within } from '../../../shared/vocabulary.ts';
import { createCluster, MASTER, nodeNames } from '../cluster.ts';
import { eagerConnections } from '../reductions.ts';
import { lesson } from './lesson.ts';
import { question } from './question.ts';

interface VariantConfig {
  readonly version: Version;
  readonly breaks?: DispatchOptions['breaks'];
  readonly work: DispatchOptions['work'];
}

const short = within(20, 30);

const CONFIGS: Readonly<Record<string, VariantConfig>> = {
  'v0.3': { version: 'v0.3', breaks: 'at an event', work: short },
  'v0.1': { version: 'v0.1', breaks: 'at a message', work: short },
  documented: { version: '0.2.0a1', work: short },
  'long-handler': { version: '0.2.0a1', work: within(300, 400) },
};

export const scenario: Scenario = {
  lesson,
  question,
  build: (variant) => buildCluster(variant, 1),
  minimalModel: (variant) => ({ ...buildCluster(variant, 2), ...eagerConnections(nodeNames(2)) }),
};

/** @param workers the number of workers; only the first gets requests */
function buildCluster(variant: string, workers: number): Cluster {
  const config = lookUp(CONFIGS, variant);
  const { version, ...loop } = config;
  const worker = { destination: 'worker_1' } as const;
  return {
    nodes: createCluster({
      workers: nodeNames(workers),
      master: [
        inOrder({
          resting: rests(ms(20)),
          // A message that no handler is registered for.
          greeting: () => isend({ ...worker, tag: 'hello', session_type: 'notification' }),
          restingAgain: rests(ms(20)),
          beginning: () => isend({ ...worker, tag: 'rollout', payload: 'episode 1' }),
          goingOn: () => isend({ ...worker, tag: 'rollout', payload: 'episode 2' }),
          collecting: ({ beginning, goingOn }) =>
            receiveById([beginning, goingOn].flat() as string[]),
        }),
      ],
      worker: () => [
        dispatching({
          ...loop,
          calls: ({ messages: [message] }) => (message ? [reply(message, { tag: 'done' })] : []),
        }),
        registerTable({
          events: { on_rollout: `${MASTER}:rollout:1` },
          peers: { [MASTER]: [MASTER] },
        }),
      ],
      options: { version },
    }),
    network: reliableNetwork,
    script: [],
    claims: selectClaims(lesson, variant, [loopEnds(), waitsForever(), allAsk([MASTER])]),
    measures: [untilItIsHandled(MASTER, 'worker_1', 'rollout')],
    ends: ms(1500),
  };
}
