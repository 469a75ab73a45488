/** How a master finds its workers; the variants differ in who is there, and when. */
import type { Range } from '../../../sim-core/base/integers.ts';
import { seconds } from '../../../sim-core/base/time.ts';
import { makeProxy, reply, send } from '../../../sim-core/protocols/maro/calls.ts';
import type { Version } from '../../../sim-core/protocols/maro/messages.ts';
import {
  allAreRegistered,
  givesUp,
  masterExits,
  startsWithFewer,
} from '../../../sim-core/protocols/maro/process-claims.ts';
import { dispatching } from '../../../sim-core/protocols/maro/programs/dispatching.ts';
import { endsAfter } from '../../../sim-core/protocols/maro/programs/operator.ts';
import { inOrder, rests, type Step } from '../../../sim-core/protocols/maro/programs/in-order.ts';
import { registerTable } from '../../../sim-core/protocols/maro/table.machine.ts';
import type { Built, Parameters, Scenario, Smallest } from '../../../sim-core/run/scenario.ts';
import {
  calmConnections,
  claimsOf,
  drop,
  inStates,
  lookUp,
  prose,
  within,
} from '../../vocabulary.ts';
import { MASTER, namesOf } from '../cluster.ts';
import { lesson } from './lesson.ts';
import { question } from './question.ts';
import { ONLINE, orderly } from '../orders.ts';
import { joining } from '../through-redis.ts';

interface Way {
  readonly version: Version;
  readonly workers: number;
  /** When the last of them starts; left out: as the visitor says. */
  readonly last?: Range;
  /** The last one is told to end so long after its process has begun. */
  readonly leaves?: Range;
}

const soon = within(0, 60);

const WAYS: Readonly<Record<string, Way>> = {
  late: { version: 'v0.1', workers: 2 },
  'one-too-many': { version: 'v0.3', workers: 3, last: within(100, 160) },
  leaves: { version: 'v0.3', workers: 2, last: soon, leaves: within(100, 170) },
  'in-time': { version: 'v0.3', workers: 2, last: soon },
};

export const scenario: Scenario = {
  lesson,
  question,
  solution: { seed: 1, change: drop('worker_3', MASTER, 'check_in') },
  build,
  smallest,
  whyNoSmallest,
};

function build(variant: string, { late = 1700 }: Parameters): Built {
  const way = lookUp(WAYS, variant);
  const workers = namesOf(way.workers);
  const last = way.last ?? within(late, late + 1200);
  const steps = (name: string): Readonly<Record<string, Step>> => {
    const { low, high } = name === workers.at(-1) ? last : soon;
    return {
      starting: rests(low, high),
      joining: makeProxy,
      checkingIn: () => send({ tag: 'check_in', destination: MASTER }),
    };
  };
  return {
    nodes: joining({
      workers,
      expected: 2,
      master: [
        dispatching({
          work: within(1, 2),
          calls: ({ messages: [message] }) => (message ? [reply(message, { tag: 'welcome' })] : []),
        }),
        registerTable({
          events: { on_check_in: 'worker:check_in:1' },
          peers: { worker: workers },
        }),
      ],
      worker: (name) => [
        inOrder(steps(name)),
        ...(way.leaves && name === workers.at(-1) ? [endsAfter(way.leaves)] : []),
      ],
      options: { version: way.version },
    }),
    network: calmConnections,
    script: [],
    claims: claimsOf(lesson, variant, [
      givesUp(),
      masterExits(MASTER),
      startsWithFewer(MASTER, 2),
      allAreRegistered(workers),
    ]),
    ends: seconds(8),
  };
}

/**
 * Each looks into Redis twice at most, and hears its answer at once; sockets connect at once.
 * Whether one gives up is a matter of time.
 */
function smallest(variant: string): Smallest | null {
  if (variant === 'one-too-many') return null;
  const workers = namesOf(2);
  const answers = [MASTER, ...workers].map((name) => `redis>${name}`);
  const never = [
    'proxy/look',
    'proxy/lifetime',
    'proxy/silence',
    'unicast_sender/reconnect',
    'broadcast_receiver/reconnect',
  ];
  return inStates(build(variant, {}), {
    ...orderly(workers, ONLINE, 'program/work', ...answers),
    endless: never,
    budgets: { timeouts: { 'proxy/pause': 1 } },
    but: variant === 'leaves' ? ['gives-up', 'master-exits'] : ['gives-up'],
  });
}

function whyNoSmallest(variant: string, claim: string): string {
  if (variant === 'one-too-many') {
    return 'Three workers that find their master through Redis have millions of states.';
  }
  if (claim === 'master-exits') {
    return prose`It rests on time: the worker leaves before it has slept and checked in, and not
      just after.`;
  }
  return 'It rests on time: a process gives up if its peers take longer than its tries.';
}
