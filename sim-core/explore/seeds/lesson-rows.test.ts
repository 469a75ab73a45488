/** Batches and result rows of a whole-lesson check. */
import { expect, it } from 'vitest';
import { FAMILY } from '../../../scenarios/store/family.ts';
import { scenario as counter } from '../../../scenarios/store/lessons/counter/scenario.ts';
import { withChoices } from '../../../scenarios/testing/with-choices.ts';
import { sometimes } from '../../../scenarios/shared/vocabulary.ts';
import type { Scenario } from '../../lesson/scenario.ts';
import { run } from '../../run/run.ts';
import { lessonRows, listBatches } from './lesson-rows.ts';
import { tallyRuns } from './tally.ts';

const SEEDS = 8;
const variants = ['get-and-update', 'compare-and-swap'];

function computeRows(scenario: Scenario) {
  const batches = listBatches(scenario.lesson, variants).map((batch) => {
    return { ...batch, tally: tallyRuns(scenario, batch, { first: 1, last: SEEDS }) };
  });
  return lessonRows(scenario, batches);
}

it('runs each variant with defaults and with each other choice of the table', () => {
  expect(listBatches(counter.lesson, variants)).toEqual(
    variants.map((variant) => ({ variant, parameters: {} })),
  );
  expect(listBatches(withChoices.lesson, variants)).toEqual(
    variants.flatMap((variant) => [
      { variant, parameters: {} },
      { variant, parameters: { start: 0 } },
      { variant, parameters: { start: 2 } },
    ]),
  );
});

it('counts the runs that violate the table’s claim for each choice', () => {
  const rows = computeRows(withChoices);
  const withTable = rows.filter(({ choices }) => choices);
  expect(withTable.map(({ claim, variant }) => [claim, variant])).toEqual(
    variants.map((variant) => ['update-lost', variant]),
  );
  for (const { variant, choices = [], violated } of withTable) {
    expect(choices.map(({ choice }) => choice)).toEqual(['together', 'as usual', 'far apart']);
    expect(choices[1]?.violated).toBe(violated);
    for (const { value, ...row } of choices) {
      const seeds = Array.from({ length: SEEDS }, (_, index) => index + 1).filter((seed) => {
        const spec = { scenario: withChoices.lesson.id, variant, interventions: [], seed };
        const { verdicts } = run(withChoices, { ...spec, parameters: { start: value } });
        return verdicts.some((one) => one.claim === 'update-lost' && one.outcome === 'violated');
      });
      expect(row).toMatchObject({ runs: SEEDS, violated: seeds.length, first: seeds[0] ?? null });
    }
  }
  expect(withTable[0]?.choices?.[0]?.violated).toBeGreaterThan(
    withTable[0]?.choices?.[2]?.violated ?? 0,
  );
});

it('fails a wrong rate in a built-in family, and only warns in any other', () => {
  const expected = { 'update-lost': sometimes(1) };
  const misstated = counter.lesson.variants.map((variant) => ({ ...variant, expect: expected }));
  const lesson = { ...counter.lesson, variants: misstated };
  const batch = { variant: 'get-and-update', parameters: {} };
  const batches = [{ ...batch, tally: tallyRuns(counter, batch, { first: 1, last: 30 }) }];
  const { hasStrictRates: _, ...outside } = FAMILY;
  expect(
    [FAMILY, outside].map((family) => lessonRows({ ...counter, lesson, family }, batches)[0]),
  ).toMatchObject([
    { ok: false, rateWarning: 'high' },
    { ok: true, rateWarning: 'high' },
  ]);
});

it('adds choices to the rows only if the lesson has a table', () => {
  const plain = computeRows(counter);
  expect(plain.filter((row) => 'choices' in row)).toEqual([]);
  expect(computeRows(withChoices).map(({ choices: _, ...row }) => row)).toEqual(plain);
});
