/**
 * The latest cluster. An edit, an inspector and each batch of seeds ask for the same one again, and
 * building it can cost as much as ten runs.
 */
import type { Cluster, Scenario } from '../../sim-core/lesson/scenario.ts';

/** A scenario keeps its copy, because jobs recognise it by identity. */
const copies = new WeakMap<Scenario, Scenario>();
let latest: { scenario: Scenario; key: string; cluster: Cluster } | undefined;

export function withLatestBuild(scenario: Scenario): Scenario {
  const copy = copies.get(scenario) ?? {
    ...scenario,
    build(...args) {
      const key = JSON.stringify(args);
      if (latest?.scenario !== scenario || latest.key !== key) {
        latest = { scenario, key, cluster: scenario.build(...args) };
      }
      return latest.cluster;
    },
  };
  copies.set(scenario, copy);
  return copy;
}
