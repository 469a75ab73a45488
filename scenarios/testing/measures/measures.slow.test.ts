/** Every lesson's measures agree with a second computation, in random runs with random faults. */
import { expect, test } from 'vitest';
import { ms } from '../../../sim-core/base/time.ts';
import { crash } from '../../../sim-core/network/faults.ts';
import { run } from '../../../sim-core/run/run.ts';
import { isDeep } from '../../../sim-core/testing/depth.ts';
import { SCENARIOS } from '../../all.ts';
import { compareRandomRuns, listChecked, listShown } from './compare.ts';

const MEASURED = SCENARIOS.filter(({ lesson }) => listChecked(lesson.id).length > 0);

test('every measure, and every quantity of a question, has a reference computation', () => {
  for (const scenario of SCENARIOS) {
    const { id, variants } = scenario.lesson;
    const shown = variants.flatMap((variant) => listShown(scenario, variant.id));
    expect(new Set(shown), id).toEqual(new Set(listChecked(id)));
  }
});

test.each(MEASURED)('$lesson.id shows the numbers that their titles promise', (scenario) => {
  const { id, variants } = scenario.lesson;
  const seeds = [...Array(isDeep(id) ? 8 : 1).keys()];
  const shown = variants.filter((variant) => listShown(scenario, variant.id).length > 0);
  const differences = shown.flatMap((variant) => {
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
