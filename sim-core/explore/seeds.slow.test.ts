import { expect, it } from 'vitest';
import { SCENARIOS } from '../../scenarios/all.ts';
import { builtOf, run, runBuilt } from '../run/run.ts';
import type { Scenario } from '../run/scenario.ts';
import { endingOf } from './judging.ts';
import { outcomesOf } from './often.ts';
import { endingsOf } from './seeds.ts';

it.each(SCENARIOS.map((one) => [one.lesson.id, one] as const))(
  'no claim of %s reads the text of a message',
  (_, scenario) => {
    for (const { id } of scenario.lesson.variants) {
      const spec = specOf(scenario, id);
      const built = builtOf(scenario, spec);
      const terse = runBuilt(built, spec, { skipFingerprint: true, skipPayloadText: true });
      expect(terse.verdicts).toEqual(runBuilt(built, spec, { skipFingerprint: true }).verdicts);
    }
  },
);

it.each([
  ['store/put-versus-update', 'silent-conflict'],
  ['raft/forgotten-vote', 'two-leaders-in-a-term'],
])('%s has the same outcome per seed as its full runs', (id, claim) => {
  const scenario = SCENARIOS.find(({ lesson }) => lesson.id === id)!;
  const spec = specOf(scenario);
  const seeds = { first: 3, last: 14 };
  const endings = endingsOf(scenario, spec, claim);
  const { runs = [] } = endings.ok ? endings.value(seeds) : {};
  expect(new Set(runs.map(({ ending }) => ending)).size).toBeGreaterThan(1);
  expect(runs).toEqual(
    outcomesOf(scenario, spec, seeds).map(({ seed, measure }) => {
      const { verdicts } = run(scenario, { ...spec, seed });
      return { seed, measure, ending: endingOf(verdicts.find((one) => one.claim === claim)) };
    }),
  );
});

function specOf({ lesson }: Scenario, variant = lesson.variants[0]!.id) {
  return { scenario: lesson.id, variant, parameters: {}, seed: lesson.seed, interventions: [] };
}
