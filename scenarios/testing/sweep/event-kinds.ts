/**
 * Monitors and gauges may declare the events that they need, and a run then skips the others. This
 * compares such a run with one in which they all receive every event.
 */
import { expect, it } from 'vitest';
import type { Monitor } from '../../../sim-core/checkers/claims/claim.ts';
import type { Measure } from '../../../sim-core/checkers/claims/measure.ts';
import { standardStepper } from '../../../sim-core/kernel/parts/stepper.ts';
import type { Scenario } from '../../../sim-core/lesson/scenario.ts';
import { buildCluster, runCluster, type RunResult } from '../../../sim-core/run/run.ts';
import { isDeep } from '../../../sim-core/testing/depth.ts';
import { createSpec } from './lesson-runs.ts';

const SEEDS = [1, 2, 3];
const FILTERED = { skipFingerprint: true, skipsUnreadEvents: true };

export function checkEventKinds(scenario: Scenario): void {
  const seeds = isDeep(scenario.lesson.id) ? SEEDS : [];
  it.each(scenario.lesson.variants)(
    'event kinds: skipping changes no result: $id',
    ({ id: variant }) => {
      const spec = createSpec(scenario, variant);
      const cluster = buildCluster(scenario, spec);
      const stepper = standardStepper();
      const unfiltered = {
        ...cluster,
        claims: cluster.claims.map((claim) => ({
          ...claim,
          monitor: () => monitorAllEvents(claim.monitor()),
        })),
        measures: (cluster.measures ?? []).map((measure) => ({
          ...measure,
          gauge: () => gaugeAllEvents(measure.gauge()),
        })),
      };
      for (const seed of new Set([...seeds, scenario.lesson.seed])) {
        const [actual, expected] = [cluster, unfiltered].map((one) =>
          runCluster(one, { ...spec, seed }, { ...FILTERED, stepper }),
        );
        expect(actual, `seed ${seed}`).toEqual(expected);
        if (!cluster.claims.some((claim) => claim.monitor().outcomeEvents)) continue;
        const options = { ...FILTERED, stepper, outcomesOnly: true };
        const counted = runCluster(cluster, { ...spec, seed }, options);
        expect(listOutcomes(counted), `seed ${seed}`).toEqual(listOutcomes(expected!));
      }
    },
  );
}

function listOutcomes({ verdicts }: RunResult): unknown[] {
  return verdicts.map(({ claim, outcome, premises }) => [claim, outcome, premises]);
}

/** Also hides `lastEventAt`, so that the monitor takes that time from the events. */
function monitorAllEvents(monitor: Monitor): Monitor {
  return {
    see: (event) => monitor.see(event),
    ...(monitor.seeSystem && { seeSystem: monitor.seeSystem.bind(monitor) }),
    verdict: ({ events, cut }) => monitor.verdict({ events, cut }),
  };
}

type Gauge = ReturnType<Measure['gauge']>;

function gaugeAllEvents(gauge: Gauge): Gauge {
  return { see: (event) => gauge.see(event), value: (end) => gauge.value(end) };
}
