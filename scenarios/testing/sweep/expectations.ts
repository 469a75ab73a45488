/** Expectations, stated rates and measures of every variant, over many seeds. */
import { expect, it } from 'vitest';
import { classifyConflict } from '../../../sim-core/checkers/claims/claim.ts';
import { checkRows } from '../../../sim-core/explore/seeds/check.ts';
import { pairRows } from '../../../sim-core/explore/seeds/pairs.ts';
import { tallyRuns, type Tally } from '../../../sim-core/explore/seeds/tally.ts';
import type { Scenario } from '../../../sim-core/lesson/scenario.ts';
import { run } from '../../../sim-core/run/run.ts';
import { isDeep } from '../../../sim-core/testing/depth.ts';
import { createSpec, getSampleSize, type LessonRuns } from './lesson-runs.ts';
import { findWrongRates } from './rates.ts';

/** A variant with longer runs gets fewer seeds. `npm run soak -- --each` tries thousands. */
const EVENTS_PER_VARIANT = 6000;
const MIN_SEEDS = 24;
const MAX_SEEDS = 100;

export function checkExpectations(scenario: Scenario, runs: LessonRuns): void {
  const getTally = (variant: string): Tally => runs.tally(variant, countSeeds(runs, variant));

  it.each(scenario.lesson.variants)('expectations: are met over many seeds: $id', ({ id }) => {
    const rows = checkRows(scenario.lesson, id, getTally(id));
    expect(rows.length).toBeGreaterThan(2);
    expect(rows.filter(({ ok }) => !ok)).toEqual([]);
  });

  it('expectations: takes its declared measures and compares its variants by them', () => {
    const { measures = [], pairs = [], variants } = scenario.lesson;
    const taken = variants.map(({ id }) => Object.keys(getTally(id).measured));
    expect(taken).toEqual(variants.map(() => measures.map(({ name }) => name)));
    const rows = pairRows(scenario.lesson, (variant) => getTally(variant));
    expect(rows).toHaveLength(pairs.length);
    expect(rows.filter(({ ok }) => !ok)).toEqual([]);
  });

  it('expectations: shows its race with the default seed', () => {
    const [first] = scenario.lesson.variants;
    const spec = {
      scenario: scenario.lesson.id,
      variant: first?.id ?? '',
      parameters: {},
      seed: scenario.lesson.seed,
      interventions: [],
    };
    const { verdicts } = run(scenario, spec);
    const conflict = classifyConflict(scenario.lesson.claims, verdicts);
    const isViolated = verdicts.some(({ claim, outcome }) => {
      return outcome === 'violated' && first?.expect[claim]?.is !== 'holds';
    });
    expect(scenario.lesson.theme === 'conflicts' ? conflict === 'silent' : isViolated).toBe(true);
  });

  it.each(scenario.lesson.variants)(
    'expectations: `check` counts the same outcomes: $id',
    ({ id }) => {
      expect(tallyRuns(scenario, createSpec(scenario, id), { first: 1, last: 3 })).toEqual(
        runs.tally(id, 3),
      );
    },
  );
}

export function checkRates(_: Scenario, runs: LessonRuns): void {
  it('rates: every stated rate is right', () => {
    expect(findWrongRates(runs)).toEqual([]);
  });
}

function countSeeds(runs: LessonRuns, variant: string): number {
  const { scenario } = runs;
  if (!isDeep(scenario.lesson.id)) return MIN_SEEDS;
  const affordable = Math.floor(
    EVENTS_PER_VARIANT / Math.max(1, runs.getRunner(variant)(1).events),
  );
  const shared = getSampleSize(scenario, createSpec(scenario, variant));
  return Math.max(MIN_SEEDS, Math.min(affordable, MAX_SEEDS), shared);
}
