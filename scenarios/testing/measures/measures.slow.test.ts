/** Every lesson's measures agree with a second computation, in random runs with random faults. */
import { expect, test } from 'vitest';
import { ms } from '../../../sim-core/base/time.ts';
import { crash } from '../../../sim-core/network/faults.ts';
import { buildCluster, run } from '../../../sim-core/run/run.ts';
import { isDeep } from '../../../sim-core/testing/depth.ts';
import { SCENARIOS } from '../../all.ts';
import { compareRandomRuns } from './compare.ts';
import { REFERENCES } from './references.ts';

const MEASURED = SCENARIOS.filter(({ lesson }) => lesson.measures);

test('every measure of every variant has a reference computation', () => {
  const taken = SCENARIOS.flatMap((scenario) => {
    const { id, variants } = scenario.lesson;
    return variants.flatMap((variant) => {
      const { measures = [] } = buildCluster(scenario, { variant: variant.id, parameters: {} });
      return measures.map(({ name }) => `${id} ${name}`);
    });
  });
  const known = Object.entries(REFERENCES).flatMap(([id, references]) => {
    return Object.keys(references).map((name) => `${id} ${name}`);
  });
  expect(new Set(taken)).toEqual(new Set(known));
});

test.each(MEASURED)('$lesson.id shows what its measures’ titles promise', (scenario) => {
  const { id, variants } = scenario.lesson;
  const seeds = [...Array(isDeep(id) ? 10 : 2).keys()];
  const differences = variants.flatMap((variant) => {
    return seeds.flatMap((seed) => compareRandomRuns(scenario, variant.id, seed));
  });
  expect(differences).toEqual([]);
});

test('a ring member that is told to stop again has been stopped since the first time', () => {
  const [scenario] = MEASURED.filter(({ lesson }) => lesson.id === 'ring/resize');
  const { measured } = run(scenario, {
    scenario: 'ring/resize',
    variant: 'repaired-lossy',
    parameters: {},
    seed: 2,
    interventions: [{ do: 'fault', at: 438_313, fault: crash('A') }],
  });
  expect(Math.round(Number(measured[0].value) / ms(1))).toBe(2231);
});
