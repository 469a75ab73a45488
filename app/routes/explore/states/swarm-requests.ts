/** The requests of a swarm's workers, and the combination of their results. */
import { FAULT_BUDGETS } from '../../../../sim-core/explore/swarm/limits.ts';
import { addSwarmTallies, NO_SEARCHES } from '../../../../sim-core/explore/swarm/report.ts';
import { SWARM_DEFAULTS, type SwarmTally } from '../../../../sim-core/explore/swarm/report.ts';
import type { Budgets } from '../../../../sim-core/lesson/budgets.ts';
import type { RunSpec } from '../../../../sim-core/spec/spec.ts';
import { DEFAULT_SEARCH_BYTES } from '../../../worker/search-messages.ts';
import type { ModelSummary, SearchRequest } from '../../../worker/search-messages.ts';
import { readSearchOptions, type CheckValues } from './check-link.ts';
import { getLimits, TIMEOUTS, toTimerKey } from './limits.ts';

/** Two workers share the page's memory limit. */
export type SwarmRequests = readonly [SearchRequest<'swarm'>, SearchRequest<'swarm'>];

/**
 * The swarm checks the selected claim, or else all claims of the model that are not observations.
 * Like a flag in the terminal, a limit that the link sets is an upper limit.
 */
export function createSwarmRequests(
  spec: RunSpec,
  model: ModelSummary,
  values: CheckValues,
  claim: string,
): SwarmRequests {
  const names = model.claims.map(({ name }) => name);
  const guarantees = names.filter((name) => !model.observations.includes(name));
  const { depth, mostBytes = DEFAULT_SEARCH_BYTES } = readSearchOptions(model, values);
  const options = {
    swarmSeed: SWARM_DEFAULTS.swarmSeed,
    claims: names.includes(claim) ? [claim] : guarantees,
    budgets: readGivenBudgets(model, values),
    ...(depth !== undefined && 'depth' in values && { depth }),
    steps: SWARM_DEFAULTS.steps,
    mostBytes: mostBytes / 2,
  };
  const { searches } = SWARM_DEFAULTS;
  const request = (part: number): SearchRequest<'swarm'> => {
    return { for: 'swarm', spec, options, searches, shard: { part, of: 2 } };
  };
  return [request(1), request(2)];
}

/** Returns the requests of the same swarm, which end by themselves after this many searches. */
export function limitSearches([first, second]: SwarmRequests, searches: number): SwarmRequests {
  return [
    { ...first, searches },
    { ...second, searches },
  ];
}

/**
 * Adds the searches in order, up to a violation, the limit or the first unfinished search. The sum
 * therefore does not depend on which worker is faster.
 * @param shards the tally of each finished search, by worker
 */
export function sumInOrder(shards: readonly (readonly SwarmTally[])[], limit: number): SwarmTally {
  let sum = NO_SEARCHES;
  for (let index = 0; index < limit && sum.violations.length === 0; index++) {
    const next = shards[index % shards.length]?.[Math.floor(index / shards.length)];
    if (!next) break;
    sum = addSwarmTallies(sum, next);
  }
  return sum;
}

/** Returns only the budgets that the link sets. A lifted limit becomes the field's maximum. */
function readGivenBudgets(model: ModelSummary, values: CheckValues): Partial<Budgets> {
  const given = getLimits(model).flatMap(({ name, initial, max }) => {
    const value = values[name];
    if (value === undefined || (value === Infinity && initial === Infinity)) return [];
    return [[name, Math.min(Number(value), max)] as const];
  });
  const faults = given.filter(([name]) => FAULT_BUDGETS.some((fault) => fault === name));
  const timeouts = given
    .filter(([name]) => name.startsWith(TIMEOUTS))
    .map(([name, max]) => [toTimerKey(name), max] as const);
  return { ...Object.fromEntries(faults), timeouts: Object.fromEntries(timeouts) };
}
