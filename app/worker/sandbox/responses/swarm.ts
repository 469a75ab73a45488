/** Validation of the results of a swarm. */
import type { SwarmClaim } from '../../../../sim-core/reports/swarm.ts';
import type { SearchPlan, SwarmTally } from '../../../../sim-core/explore/swarm/report.ts';
import type { SwarmViolation } from '../../../../sim-core/explore/swarm/report.ts';
import { count, flag, listOf, object, oneOf, recordOf, texts, word } from './readers.ts';
import type { Reader } from './readers.ts';
import { claimKind, MAX_ITEMS } from './run.ts';

export const swarmClaim = object<SwarmClaim>({
  name: word,
  kind: claimKind,
  needsTime: flag,
  hasPremise: flag,
});

export function swarmTallyOf(
  budgets: Reader<SearchPlan['budgets']>,
  steps: Reader<SwarmViolation['steps']>,
): Reader<SwarmTally> {
  const plan = object<SearchPlan>({
    search: count,
    strategy: oneOf('depth-first', 'random walks'),
    maxSteps: count,
    depth: count,
    budgets,
    cutLinks: texts,
    enabled: texts,
  });
  const violation = object<SwarmViolation>({ claim: word, plan, steps, beyondModel: texts });
  return object<SwarmTally>({
    searches: count,
    steps: count,
    outOfMemory: count,
    firsts: recordOf(count),
    violations: listOf(violation, MAX_ITEMS),
  });
}
