/** One worker's share of a swarm. It reports after every search, and ends with a violation. */
import { getConfiguration } from '../../sim-core/explore/states/configuration.ts';
import { listSwarmClaims } from '../../sim-core/reports/swarm.ts';
import { getSwarmLimits } from '../../sim-core/explore/swarm/limits.ts';
import type { SwarmTally, SwarmViolation } from '../../sim-core/explore/swarm/report.ts';
import { Swarm } from '../../sim-core/explore/swarm/swarm.ts';
import type { Scenario } from '../../sim-core/lesson/scenario.ts';
import { withSteps } from '../../sim-core/run/steps.ts';
import type { RunSpec } from '../../sim-core/spec/spec.ts';
import type { CounterexampleRun, SearchRequest, SearchUpdate } from './search-messages.ts';

export function* runSwarmShard(
  scenario: Scenario,
  { spec, options, searches, shard }: SearchRequest<'swarm'>,
  buildCounterexample: (spec: RunSpec, claim: string) => CounterexampleRun,
): Generator<SearchUpdate<'swarm'>> {
  const { config, isMinimalModel } = getConfiguration(scenario, spec);
  const { seed } = scenario.lesson;
  const swarm = new Swarm(config, { ...options, seed });
  const claims = listSwarmClaims(config, options.claims);
  const { budgets } = getSwarmLimits(config, options.budgets);
  const toRun = ({ claim, steps }: SwarmViolation): CounterexampleRun => {
    const run = withSteps({ ...spec, seed }, steps, isMinimalModel ? { smallest: true } : {});
    return buildCounterexample(run, claim);
  };
  const tallies: SwarmTally[] = [];
  for (let search = shard.part; search <= searches; search += shard.of) {
    const tally = swarm.search(search);
    tallies.push(tally);
    yield { claims, budgets, tallies: [...tallies], violations: tally.violations.map(toRun) };
    if (tally.violations.length > 0) return;
  }
}
