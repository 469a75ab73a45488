/** The requests of a swarm's workers, and the combination of their results. */
import { addSwarmTallies, NO_SEARCHES } from '../../../sim-core/explore/swarm/report.ts';
import { SWARM_DEFAULTS, type SwarmTally } from '../../../sim-core/explore/swarm/report.ts';
import type { RunSpec } from '../../../sim-core/spec/spec.ts';
import { DEFAULT_SEARCH_BYTES } from '../../worker/search-messages.ts';
import type { ModelSummary, SearchRequest } from '../../worker/search-messages.ts';
import { readSearchOptions, type CheckValues } from './check-link.ts';

/** Two workers share the page's memory limit. */
export type SwarmRequests = readonly [SearchRequest<'swarm'>, SearchRequest<'swarm'>];

/**
 * The swarm checks the selected claim, or else all claims of the model that are not observations.
 * Like a flag in the terminal, a limit that the user has changed is an upper limit.
 */
export function createSwarmRequests(
  spec: RunSpec,
  model: ModelSummary,
  values: CheckValues,
  claim: string,
): SwarmRequests {
  const names = model.claims.map(({ name }) => name);
  const guarantees = names.filter((name) => !model.observations.includes(name));
  const { budgets, depth, mostBytes = DEFAULT_SEARCH_BYTES } = readSearchOptions(model, values);
  const isChanged = (limit: string): boolean =>
    Object.keys(values).some((name) => name.split('.')[0] === limit);
  const options = {
    swarmSeed: SWARM_DEFAULTS.swarmSeed,
    claims: names.includes(claim) ? [claim] : guarantees,
    budgets: Object.fromEntries(Object.entries(budgets ?? {}).filter(([one]) => isChanged(one))),
    ...(depth !== undefined && isChanged('depth') && { depth }),
    steps: SWARM_DEFAULTS.steps,
    mostBytes: mostBytes / 2,
  };
  const { searches } = SWARM_DEFAULTS;
  const request = (part: number): SearchRequest<'swarm'> => {
    return { for: 'swarm', spec, options, searches, shard: { part, of: 2 } };
  };
  return [request(1), request(2)];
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
