/** Seed tests. Checks the stated rates, measures and fingerprints of every variant. */
import { describe, expect, it } from 'vitest';
import { computeFingerprints, readFingerprints } from '../scripts/engines/golden.ts';
import { classifyConflict } from '../sim-core/checkers/claim.ts';
import { checkRows } from '../sim-core/explore/check.ts';
import { pairRows } from '../sim-core/explore/pairs.ts';
import { tallyRuns, type Tally } from '../sim-core/explore/tally.ts';
import { run } from '../sim-core/run/run.ts';
import type { Scenario } from '../sim-core/lesson/scenario.ts';
import { SCENARIOS } from './all.ts';

/** A variant with longer runs gets fewer seeds. `npm run soak -- --each` tries thousands. */
const EVENTS_PER_VARIANT = 6000;
const [MIN_SEEDS, MAX_SEEDS] = [24, 100];

const STORED = readFingerprints();

describe.each(SCENARIOS)('$lesson.id', (scenario) => {
  const tallies = new Map<string, Tally>();
  const getTally = (variant: string): Tally => {
    if (!tallies.has(variant)) tallies.set(variant, runSeeds(scenario, variant));
    return tallies.get(variant)!;
  };

  it('has the stored fingerprints', () => {
    const stored = [...STORED].filter(([name]) => name.startsWith(`${scenario.lesson.id} `));
    expect(computeFingerprints(scenario)).toEqual(new Map(stored));
  });

  it.each(scenario.lesson.variants)('meets its expectations over many seeds: $id', ({ id }) => {
    const rows = checkRows(scenario.lesson, id, getTally(id));
    expect(rows.length).toBeGreaterThan(2);
    expect(rows.filter(({ ok }) => !ok)).toEqual([]);
  });

  it('takes its declared measures and compares its variants by them', () => {
    const { measures = [], pairs = [], variants } = scenario.lesson;
    const taken = variants.map(({ id }) => Object.keys(getTally(id).measured));
    expect(taken).toEqual(variants.map(() => measures.map(({ name }) => name)));
    const rows = pairRows(scenario.lesson, (variant) => getTally(variant));
    expect(rows).toHaveLength(pairs.length);
    expect(rows.filter(({ ok }) => !ok)).toEqual([]);
  });

  it('shows its race with the default seed', () => {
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
});

function runSeeds(scenario: Scenario, variant: string): Tally {
  const spec = { scenario: scenario.lesson.id, variant, parameters: {}, interventions: [] };
  const { events } = run(scenario, { ...spec, seed: 1 }, { skipFingerprint: true });
  const seeds = Math.floor(EVENTS_PER_VARIANT / Math.max(1, events));
  const last = Math.max(MIN_SEEDS, Math.min(seeds, MAX_SEEDS));
  return tallyRuns(scenario, spec, { first: 1, last });
}
