/**
 * What the lessons about queries have in common: processes with FlowMachine in them, Redis, and the
 * database. Queries take seconds here and minutes in FlowKit; all else is as long as there.
 */
import type { Range } from '../../sim-core/base/integers.ts';
import { seconds } from '../../sim-core/base/time.ts';
import type { NodeSpec } from '../../sim-core/kernel/part.ts';
import type { Network } from '../../sim-core/network/rules.ts';
import {
  flowMachine,
  flowRedis,
  type FlowMachineOptions,
  type Step,
} from '../../sim-core/protocols/flowkit/index.ts';
import { postgres } from '../../sim-core/protocols/postgres/index.ts';
import type { Smallest } from '../../sim-core/run/scenario.ts';
import { inStates, within } from '../vocabulary.ts';

export const REDIS = 'Redis';
export const DATABASE = 'FlowDB';

/** Messages take a millisecond or two: all of them are in one room. */
export const ROOM: Network = {
  links: 'ordered',
  rules: [{ type: 'latency', latency: { shape: 'uniform', ...within(1, 2) } }],
};

type Machine = Omit<FlowMachineOptions, 'redis' | 'database'>;

/** @param machines processes by name */
export function flowKit(
  machines: Readonly<Record<string, Machine>>,
  redis: NodeSpec = flowRedis(REDIS),
): readonly NodeSpec[] {
  const processes = Object.entries(machines).map(([name, options]) =>
    flowMachine(name, { redis: REDIS, database: DATABASE, ...options }),
  );
  return [...processes, redis, postgres(DATABASE)];
}

/** In milliseconds after the step before. */
export function step(does: Step['does'], query: string, low: number, high = low): Step {
  return { does, query, after: within(low, high) };
}

export function forSeconds(low: number, high = low): Range {
  return { low: seconds(low), high: seconds(high) };
}

/**
 * What keeps the orders few: all but what is said to Redis.
 *
 * @param machines processes with FlowMachine
 * @param users who wait for a result, and look again
 * @param alsoPrompt what else makes no difference when it comes
 */
export function smallest(
  machines: readonly string[],
  users: readonly string[] = [],
  alsoPrompt: readonly string[] = [],
): Pick<Smallest, 'endless' | 'patient' | 'prompt'> {
  return {
    endless: [],
    patient: ['job/poll', 'job/poll2', ...users.map((user) => `${user}/poll`)],
    prompt: [
      ...machines.flatMap((name) => [`call ${name}`, `${name}>${DATABASE}`, `${DATABASE}>${name}`]),
      ...alsoPrompt,
    ],
  };
}

/** An answer that comes later makes no other difference than a next command that comes later. */
export function answersAtOnce(machines: readonly string[]): readonly string[] {
  return machines.map((name) => `${REDIS}>${name}`);
}

/** For `budgets`: each look has a number, so a job that waits for ever has no last state. */
export const LOOKS_ONCE = { 'job/poll': 1, 'job/poll2': 1 };

/** The same for a variant with a mistake, in which some may look for ever: each does so once. */
export function looksOnce(config: Smallest): Smallest {
  const timeouts = Object.fromEntries((config.patient ?? []).map((timer) => [timer, 1]));
  return inStates(config, { budgets: { timeouts } });
}
