/**
 * Shared setup of the lessons about queries: FlowMachine processes, Redis and the database. Queries
 * take seconds here and minutes in FlowKit. All other durations match FlowKit's.
 */
import type { Range } from '../../../sim-core/base/random/integers.ts';
import { seconds } from '../../../sim-core/base/time.ts';
import type { NodeSpec } from '../../../sim-core/kernel/parts/part.ts';
import type { Network } from '../../../sim-core/network/rules.ts';
import { flowMachine, flowRedis, type FlowMachineOptions, type Step } from '../protocol/index.ts';
import { postgres } from '../protocol/postgres/index.ts';
import type { MinimalModel } from '../../../sim-core/lesson/scenario.ts';
import { minimalModel, within } from '../../shared/vocabulary.ts';

export const REDIS = 'Redis';
export const DATABASE = 'FlowDB';

/** A local network on which messages take 1 to 2 ms. */
export const LAN: Network = {
  links: 'ordered',
  rules: [{ type: 'latency', latency: { shape: 'uniform', ...within(1, 2) } }],
};

type Machine = Omit<FlowMachineOptions, 'redis' | 'database'>;

/** @param machines the options of each process, by name */
export function flowKit(
  machines: Readonly<Record<string, Machine>>,
  redis: NodeSpec = flowRedis(REDIS),
): readonly NodeSpec[] {
  const processes = Object.entries(machines).map(([name, options]) =>
    flowMachine(name, { redis: REDIS, database: DATABASE, ...options }),
  );
  return [...processes, redis, postgres(DATABASE)];
}

/** Creates a user step. `low` and `high` are milliseconds after the previous step. */
export function step(does: Step['does'], query: string, low: number, high = low): Step {
  return { does, query, after: within(low, high) };
}

export function forSeconds(low: number, high = low): Range {
  return { low: seconds(low), high: seconds(high) };
}

/**
 * Search settings that limit the number of interleavings. Only the order of Redis commands varies.
 *
 * @param machines the FlowMachine processes
 * @param users the users that poll for a result
 * @param alsoEager other deliveries whose timing does not matter
 */
export function searchSettings(
  machines: readonly string[],
  users: readonly string[] = [],
  alsoEager: readonly string[] = [],
): Pick<MinimalModel, 'disabled' | 'whenIdle' | 'eager'> {
  return {
    disabled: [],
    whenIdle: ['job/poll', 'job/poll2', ...users.map((user) => `${user}/poll`)],
    eager: [
      ...machines.flatMap((name) => [`call ${name}`, `${name}>${DATABASE}`, `${DATABASE}>${name}`]),
      ...alsoEager,
    ],
  };
}

/** Makes Redis replies eager. Delaying a reply is equivalent to delaying the next command. */
export function eagerRedisReplies(machines: readonly string[]): readonly string[] {
  return machines.map((name) => `${REDIS}>${name}`);
}

/**
 * Poll limits for `budgets`. Each poll has a sequence number, so a job that waits forever has
 * infinitely many states.
 */
export const POLL_ONCE = { 'job/poll': 1, 'job/poll2': 1 };

/**
 * Limits every poller to one poll. In the buggy variants, some pollers would otherwise poll
 * forever.
 */
export function withSinglePoll(config: MinimalModel): MinimalModel {
  const timeouts = Object.fromEntries((config.whenIdle ?? []).map((timer) => [timer, 1]));
  return minimalModel(config, { budgets: { timeouts } });
}
