import { expect, it } from 'vitest';
import { SCENARIOS } from '../../../scenarios/all.ts';
import { buildCluster, run, runCluster } from '../../run/run.ts';
import type { Scenario } from '../../lesson/scenario.ts';
import { getClaimOutcome } from './claim-runner.ts';
import { sampleOutcomes } from './outcome-rates.ts';
import { createSeedSampler } from './seeds.ts';

it.each(SCENARIOS.map((one) => [one.lesson.id, one] as const))(
  'no claim of %s reads the text of a message',
  (_, scenario) => {
    for (const { id } of scenario.lesson.variants) {
      const spec = createSpec(scenario, id);
      const cluster = buildCluster(scenario, spec);
      const terse = runCluster(cluster, spec, { skipFingerprint: true, skipPayloadText: true });
      expect(terse.verdicts).toEqual(runCluster(cluster, spec, { skipFingerprint: true }).verdicts);
    }
  },
);

it.each([
  ['store/put-versus-update', 'silent-conflict'],
  ['raft/forgotten-vote', 'two-leaders-in-a-term'],
])('%s has the same outcome per seed as its full runs', (id, claim) => {
  const scenario = SCENARIOS.find(({ lesson }) => lesson.id === id)!;
  const spec = createSpec(scenario);
  const seeds = { first: 3, last: 14 };
  const endings = createSeedSampler(scenario, spec, claim);
  const { runs = [] } = endings.ok ? endings.value(seeds) : {};
  expect(new Set(runs.map(({ ending }) => ending)).size).toBeGreaterThan(1);
  expect(runs).toEqual(
    sampleOutcomes(scenario, spec, seeds).map(({ seed, measure }) => {
      const { verdicts } = run(scenario, { ...spec, seed });
      return {
        seed,
        measure,
        ending: getClaimOutcome(verdicts.find((one) => one.claim === claim)),
      };
    }),
  );
});

function createSpec({ lesson }: Scenario, variant = lesson.variants[0]!.id) {
  return { scenario: lesson.id, variant, parameters: {}, seed: lesson.seed, interventions: [] };
}
