/**
 * Second, bounded search that trusts no claim's memory. It shows each claim every fact, and merges
 * two runs only if their facts came in the same order. It finds shallow violations that a wrong
 * `eventKinds` or `state()` hides from the first search.
 */
import type { Claim } from '../../checkers/claims/claim.ts';
import type { ScheduledChoice } from '../../kernel/schedule/scheduler.ts';
import { runCluster } from '../../run/run.ts';
import type { MinimalModel } from '../../lesson/scenario.ts';
import { withSteps } from '../../spec/steps.ts';
import type { SearchResult } from '../../reports/search.ts';
import { searchStates } from './search.ts';

/** The number of states that the second search expands. */
const MAX_STATES = 3000;

/** Returns the steps of each violation, by claim. A real run has confirmed every one. */
export function searchWithoutMemories(
  config: MinimalModel,
  { budgets, seed, reach, depth }: SearchResult,
  claims: readonly Claim[],
): ReadonlyMap<string, readonly ScheduledChoice[]> {
  const violations = new Map<string, readonly ScheduledChoice[]>();
  const widened = claims.flatMap(widenMemory);
  if (widened.length === 0) return violations;
  const options = { budgets, seed, endsAtViolation: true, ...(reach === 'all' ? {} : { depth }) };
  const search = searchStates({ ...config, claims: widened }, options);
  search.advance(MAX_STATES, MAX_STATES);
  const spec = { scenario: '', variant: '', parameters: {}, seed, interventions: [] };
  for (const finding of search.report().findings) {
    if (finding.outcome !== 'violated') continue;
    const { verdicts } = runCluster(config, withSteps(spec, finding.steps));
    const verdict = verdicts.find(({ claim }) => claim === finding.claim);
    if (verdict?.outcome === 'violated') violations.set(finding.claim, finding.steps);
  }
  return violations;
}

/**
 * Returns the claim with a memory of every fact. Returns nothing for a claim that has a search-only
 * monitor, or is a predicate, because it needs more than facts.
 */
function widenMemory(claim: Claim): Claim[] {
  const { memory } = claim;
  if (typeof memory !== 'object' || memory.monitor || claim.predicate) return [];
  const monitor = (): ReturnType<Claim['monitor']> => {
    const inner = claim.monitor();
    return { see: (event) => inner.see(event), verdict: (run) => inner.verdict(run) };
  };
  return [{ ...claim, memory: { ...memory, eventKinds: [...memory.eventKinds, 'fact'], monitor } }];
}
