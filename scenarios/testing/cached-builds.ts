/** Cluster cache for tests that run a scenario many times. A build can cost more than a run. */
import type { Scenario } from '../../sim-core/lesson/scenario.ts';

/** Returns a copy of the scenario that builds each cluster and minimal model once. */
export function withCachedBuilds(scenario: Scenario): Scenario {
  const { build, minimalModel } = scenario;
  return {
    ...scenario,
    build: cacheResults(build),
    ...(minimalModel && { minimalModel: cacheResults(minimalModel) }),
  };
}

/** Memoizes a pure function whose arguments are JSON. */
export function cacheResults<Args extends readonly unknown[], Value>(
  compute: (...args: Args) => Value,
): (...args: Args) => Value {
  const cache = new Map<string, { readonly value: Value }>();
  return (...args) => {
    const key = JSON.stringify(args);
    const entry = cache.get(key) ?? { value: compute(...args) };
    cache.set(key, entry);
    return entry.value;
  };
}
