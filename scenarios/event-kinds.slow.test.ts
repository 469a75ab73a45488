/**
 * Monitors and gauges may declare the events that they need, and a run then skips the others. This
 * compares such a run with one in which they all receive every event.
 */
import { expect, it } from 'vitest';
import { buildCluster, run, runCluster } from '../sim-core/run/run.ts';
import { SCENARIOS } from './all.ts';

const SEEDS = [1, 2, 3];
const FILTERED = { skipFingerprint: true, skipsUnreadEvents: true };

it.each(SCENARIOS.map((scenario) => [scenario.lesson.id, scenario]))(
  '%s gives the same verdicts and measures without the skipped events',
  (id, scenario) => {
    for (const { id: variant } of scenario.lesson.variants) {
      const spec = { scenario: id, variant, parameters: {}, interventions: [] };
      const cluster = buildCluster(scenario, spec);
      const unfiltered = {
        ...cluster,
        claims: cluster.claims.map((claim) => ({
          ...claim,
          monitor: () => withoutNeeds(claim.monitor()),
        })),
        measures: (cluster.measures ?? []).map((measure) => ({
          ...measure,
          gauge: () => withoutNeeds(measure.gauge()),
        })),
      };
      for (const seed of new Set([...SEEDS, scenario.lesson.seed])) {
        const [actual, expected] = [cluster, unfiltered].map((one) =>
          runCluster(one, { ...spec, seed }, FILTERED),
        );
        expect(actual, `${variant}, seed ${seed}`).toEqual(expected);
        if (!cluster.claims.some((claim) => claim.monitor().outcomeEvents)) continue;
        const options = { ...FILTERED, outcomesOnly: true };
        const counted = runCluster(cluster, { ...spec, seed }, options);
        expect(listOutcomes(counted), `${variant}, seed ${seed}`).toEqual(listOutcomes(expected));
      }
    }
  },
);

it('gives every event to a wrapped monitor, unless its family declares its events', () => {
  const raft = SCENARIOS.find(({ lesson }) => lesson.id === 'raft/election');
  const variant = raft.lesson.variants[0].id;
  const spec = { scenario: 'raft/election', variant, parameters: {}, seed: 1, interventions: [] };
  const cluster = buildCluster(raft, spec);
  const claim = cluster.claims.find(({ name }) => name === 'election-safety');
  const countSends = (family) => {
    let sends = 0;
    const see = ({ kind }) => void (sends += kind === 'send' ? 1 : 0);
    const verdict = (end) => claim.monitor().verdict(end);
    const claims = [{ ...claim, monitor: () => ({ ...claim.monitor(), see, verdict }) }];
    run({ ...raft, family, build: () => ({ ...cluster, claims }) }, spec);
    return sends;
  };
  expect(countSends({ ...raft.family, declaresEvents: undefined })).toBeGreaterThan(0);
  expect(countSends(raft.family)).toBe(0);
});

function listOutcomes({ verdicts }) {
  return verdicts.map(({ claim, outcome, premises }) => [claim, outcome, premises]);
}

/** Also hides `lastEventAt`, so that the monitor takes that time from the events. */
function withoutNeeds(watcher) {
  return {
    see: (event) => watcher.see(event),
    ...(watcher.seeSystem && { seeSystem: (event, system) => watcher.seeSystem(event, system) }),
    verdict: ({ events, cut }) => watcher.verdict({ events, cut }),
    value: () => watcher.value(),
  };
}
