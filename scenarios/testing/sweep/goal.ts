/** Lesson goals. Each is solvable, detects its solution, and is unsolved before the first edit. */
import { expect, it } from 'vitest';
import type { Scenario } from '../../../sim-core/lesson/scenario.ts';
import { needsIntervention, watchGoal } from '../../../sim-core/run/display/goal.ts';
import { buildCluster, runCluster } from '../../../sim-core/run/run.ts';
import type { RunSpec } from '../../../sim-core/spec/spec.ts';

/** Maximum number of seeds to try for a solution. */
const SEEDS = 60;

export function checkGoal(scenario: Scenario): void {
  const { goal, variants, parameters, seed } = scenario.lesson;
  if (!goal) return;
  const { variant, by = 'seed', shows = [], keeps = [] } = goal;

  it('goal: names an existing variant, claims and parameters', () => {
    const expected = Object.keys(variants.find((one) => one.id === variant)?.expect ?? {});
    const violated = shows.flatMap((when) => ('violated' in when ? when.violated : []));
    expect(expected).toEqual(expect.arrayContaining([...violated, ...keeps]));
    expect(violated.length + keeps.length + shows.length).toBeGreaterThan(0);
    for (const [name, range] of Object.entries(typeof by === 'object' ? by : {})) {
      const { least = NaN, most = NaN } =
        parameters.filter((one) => one.unit !== 'text').find((one) => one.name === name) ?? {};
      for (const end of range) expect(end >= least && end <= most, `${name}: ${end}`).toBe(true);
    }
  });

  it('goal: says which edits it allows, if it asks for edits', () => {
    expect(goal.edits !== undefined).toBe(by === 'hand');
  });

  it('goal: is not solved by the default run', () => {
    for (const first of variants)
      expect(isSolved(scenario, { variant: first.id, seed })).toBe(false);
  });

  it('goal: can be solved', () => {
    if (by === 'hand' || by === 'text') {
      const { seed: solutionSeed, ...solution } = scenario.solution!;
      const change =
        'texts' in solution ? { parameters: solution.texts } : { interventions: [solution.change] };
      expect(isSolved(scenario, { variant, seed: solutionSeed, ...change })).toBe(true);
      return;
    }
    const values = Object.entries(by === 'seed' ? {} : by).map(([name, [end]]) => [name, end]);
    const spec = { variant, parameters: Object.fromEntries(values) as Record<string, number> };
    const seeds = Array.from({ length: SEEDS }, (_, index) => index + 1);
    expect(seeds.some((one) => isSolved(scenario, { ...spec, seed: one }))).toBe(true);
  });
}

export function isSolved(scenario: Scenario, change: Partial<RunSpec>): boolean {
  const { id } = scenario.lesson;
  const none = { scenario: id, variant: '', parameters: {}, seed: 1, interventions: [] };
  const spec: RunSpec = { ...none, ...change };
  const watch = watchGoal(scenario, spec);
  if (!watch) return false;
  const cluster = buildCluster(scenario, spec);
  const { verdicts } = runCluster(cluster, spec, { recorder: { event: watch.see } });
  return watch.isReached(verdicts) && needsIntervention(scenario.lesson, cluster, spec);
}
