/** Scenario: peer discovery. Variants differ in which workers start, and when. */
import type { Range } from '../../../../sim-core/base/random/integers.ts';
import { seconds } from '../../../../sim-core/base/time.ts';
import { makeProxy, reply, send } from '../../protocol/nodes/calls.ts';
import type { Version } from '../../protocol/nodes/messages.ts';
import {
  allAreRegistered,
  givesUp,
  masterExits,
  startsWithFewer,
} from '../../protocol/claims/process-claims.ts';
import { dispatching } from '../../protocol/programs/dispatching.ts';
import { endsAfter } from '../../protocol/programs/operator.ts';
import { inOrder, rests, type Step } from '../../protocol/programs/in-order.ts';
import { registerTable } from '../../protocol/nodes/table.machine.ts';
import type {
  Cluster,
  Parameters,
  Scenario,
  MinimalModel,
} from '../../../../sim-core/lesson/scenario.ts';
import {
  reliableNetwork,
  selectClaims,
  drop,
  minimalModel,
  lookUp,
  prose,
  within,
} from '../../../shared/vocabulary.ts';
import { MASTER, nodeNames } from '../cluster.ts';
import { lesson } from './lesson.ts';
import { question } from './question.ts';
import { ONLINE, eagerConnections } from '../reductions.ts';
import { createRedisCluster } from '../through-redis.ts';

interface VariantConfig {
  readonly version: Version;
  readonly workers: number;
  /** Start time of the last worker. If omitted, the user's parameter sets it. */
  readonly last?: Range;
  /** Time from the last worker's start until it is shut down. */
  readonly leaves?: Range;
}

const soon = within(0, 60);

const CONFIGS: Readonly<Record<string, VariantConfig>> = {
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
  minimalModel: buildMinimalModel,
  whyNoModel,
};

function build(variant: string, { late = 1700 }: Parameters): Cluster {
  const config = lookUp(CONFIGS, variant);
  const workers = nodeNames(config.workers);
  const last = config.last ?? within(late, late + 1200);
  const steps = (name: string): Readonly<Record<string, Step>> => {
    const { low, high } = name === workers.at(-1) ? last : soon;
    return {
      starting: rests(low, high),
      joining: makeProxy,
      checkingIn: () => send({ tag: 'check_in', destination: MASTER }),
    };
  };
  return {
    nodes: createRedisCluster({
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
        ...(config.leaves && name === workers.at(-1) ? [endsAfter(config.leaves)] : []),
      ],
      options: { version: config.version },
    }),
    network: reliableNetwork,
    script: [],
    claims: selectClaims(lesson, variant, [
      givesUp(),
      masterExits(MASTER),
      startsWithFewer(MASTER, 2),
      allAreRegistered(workers),
    ]),
    ends: seconds(8),
  };
}

/**
 * Minimal model. Each process polls Redis at most twice and gets the reply immediately. Sockets
 * connect immediately. Giving up depends on elapsed time, so that claim is excluded.
 */
function buildMinimalModel(variant: string): MinimalModel | null {
  if (variant === 'one-too-many') return null;
  const workers = nodeNames(2);
  const redisReplies = [MASTER, ...workers].map((name) => `redis>${name}`);
  const disabledTimers = [
    'proxy/look',
    'proxy/lifetime',
    'proxy/silence',
    'unicast_sender/reconnect',
    'broadcast_receiver/reconnect',
  ];
  return minimalModel(build(variant, {}), {
    ...eagerConnections(workers, ONLINE, 'program/work', ...redisReplies),
    disabled: disabledTimers,
    budgets: { timeouts: { 'proxy/pause': 1 } },
    but: variant === 'leaves' ? ['gives-up', 'master-exits'] : ['gives-up'],
  });
}

function whyNoModel(variant: string, claim: string): string {
  if (variant === 'one-too-many') {
    return 'With three workers, discovery through Redis has millions of states.';
  }
  if (claim === 'master-exits') {
    return prose`This claim depends on elapsed time: the worker leaves before it has slept and
      checked in, not just after.`;
  }
  return (
    'This claim depends on elapsed time: a process gives up if its peers take longer than its ' +
    'retries.'
  );
}
