/** Scenario: `dist` makes a local class remote. Variants differ in the MARO version. */
import { ms } from '../../../sim-core/base/time.ts';
import { allAsk, waitsForEver } from '../../../sim-core/protocols/maro/call-claims.ts';
import { isend, receiveById, reply } from '../../../sim-core/protocols/maro/calls.ts';
import { untilItIsHandled } from '../../../sim-core/protocols/maro/measures.ts';
import type { Version } from '../../../sim-core/protocols/maro/messages.ts';
import { loopEnds } from '../../../sim-core/protocols/maro/process-claims.ts';
import {
  dispatching,
  type Dispatching,
} from '../../../sim-core/protocols/maro/programs/dispatching.ts';
import { inOrder, rests } from '../../../sim-core/protocols/maro/programs/in-order.ts';
import { registerTable } from '../../../sim-core/protocols/maro/table.machine.ts';
import type { Built, Scenario } from '../../../sim-core/run/scenario.ts';
import { calmConnections, claimsOf, lookUp, within } from '../../vocabulary.ts';
import { clusterOf, MASTER, namesOf } from '../cluster.ts';
import { orderly } from '../orders.ts';
import { lesson } from './lesson.ts';
import { question } from './question.ts';

interface Way {
  readonly version: Version;
  readonly breaks?: Dispatching['breaks'];
  readonly work: Dispatching['work'];
}

const short = within(20, 30);

const WAYS: Readonly<Record<string, Way>> = {
  'v0.3': { version: 'v0.3', breaks: 'at an event', work: short },
  'v0.1': { version: 'v0.1', breaks: 'at a message', work: short },
  documented: { version: '0.2.0a1', work: short },
  'long-handler': { version: '0.2.0a1', work: within(300, 400) },
};

export const scenario: Scenario = {
  lesson,
  question,
  build: (variant) => built(variant, 1),
  smallest: (variant) => ({ ...built(variant, 2), ...orderly(namesOf(2)) }),
};

/** @param workers the number of workers; only the first gets requests */
function built(variant: string, workers: number): Built {
  const way = lookUp(WAYS, variant);
  const { version, ...loop } = way;
  const worker = { destination: 'worker_1' } as const;
  return {
    nodes: clusterOf({
      workers: namesOf(workers),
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
    network: calmConnections,
    script: [],
    claims: claimsOf(lesson, variant, [loopEnds(), waitsForEver(), allAsk([MASTER])]),
    measures: [untilItIsHandled('worker_1', 'rollout')],
    ends: ms(1500),
  };
}
