/** The request for a swarm, from the limits in the link. */
import { FAULT_BUDGETS, type Budgets } from '../../../../sim-core/lesson/budgets.ts';
import type { ModelSummary } from '../../../../sim-core/reports/search.ts';
import { SWARM_DEFAULTS } from '../../../../sim-core/reports/swarm.ts';
import type { RunSpec } from '../../../../sim-core/spec/spec.ts';
import { DEFAULT_SEARCH_BYTES } from '../../../worker/job-messages.ts';
import type { SearchRequest } from '../counterexample/use-search.ts';
import { readSearchOptions, type CheckValues } from './check-link.ts';
import { getLimits, TIMEOUTS, toTimerKey } from './limits.ts';

/** The workers share the page's memory limit. */
export const SWARM_WORKERS = 2;

/**
 * The swarm checks the selected claim, or else all claims of the model that are not observations.
 * Like a flag in the terminal, a limit that the link sets is an upper limit.
 */
export function createSwarmRequest(
  spec: RunSpec,
  model: ModelSummary,
  values: CheckValues,
  claim: string,
): SearchRequest<'swarm'> {
  const names = model.claims.map(({ name }) => name);
  const guarantees = names.filter((name) => !model.observations.includes(name));
  const { depth, mostBytes = DEFAULT_SEARCH_BYTES } = readSearchOptions(model, values);
  const options = {
    swarmSeed: SWARM_DEFAULTS.swarmSeed,
    claims: names.includes(claim) ? [claim] : guarantees,
    budgets: readGivenBudgets(model, values),
    ...(depth !== undefined && 'depth' in values && { depth }),
    steps: SWARM_DEFAULTS.steps,
    mostBytes: mostBytes / SWARM_WORKERS,
  };
  return { job: 'swarm', spec, options, searches: SWARM_DEFAULTS.searches };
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
