/** Model checking, compared with real runs of every lesson. */
import { describe, expect, it } from 'vitest';
import { measureCoverage } from '../sim-core/explore/states/coverage.ts';
import { searchAll } from '../sim-core/explore/states/search.ts';
import { buildCluster, run } from '../sim-core/run/run.ts';
import { withSteps } from '../sim-core/run/steps.ts';
import { countOrders, countPaths, compareWalksWithRuns } from '../sim-core/testing/paths.ts';
import { SCENARIOS } from './all.ts';

const scenario = (id: string) => SCENARIOS.find(({ lesson }) => lesson.id === id)!;

describe('state paths and interleavings agree in number and in violations', () => {
  it.each([
    ['a server crash', { crashes: 1, mortal: ['server'] }],
    ['a lost message, which breaks its connection', { losses: 1 }],
  ])('with %s', (_, budgets) => {
    const whole = scenario('store/put-versus-update').smallest!('both-update')!;
    const config = { ...whole, nodes: whole.nodes.filter(({ name }) => name !== 'B'), budgets };
    const paths = countPaths(config);
    expect(paths.runs).toBeGreaterThan(countPaths({ ...config, budgets: {} }).runs);
    expect(countOrders(config, 3000)).toEqual(paths);
  });

  it('924 interleavings of two clients reach 94 states', () => {
    const config = scenario('store/put-versus-update').smallest!('both-update')!;
    expect(countPaths(config).runs).toBe(924);
    const coverage = measureCoverage(scenario('store/put-versus-update'), {
      variant: 'both-update',
      parameters: {},
    });
    expect(coverage.report().known?.states).toBe(94);
  });
});

describe('the counterexamples of a minimal model', () => {
  const variants = SCENARIOS.flatMap((one) =>
    one.lesson.variants.flatMap(({ id }) => (one.smallest?.(id) ? [[one.lesson.id, id, one]] : [])),
  );
  const lengths = ({ findings }) => findings.map(({ outcome, steps }) => steps?.length ?? outcome);

  it.each(variants)('%s, %s', (id, variant, one) => {
    const config = one.smallest(variant);
    const options = { seed: 1, endsAtViolation: true, depth: 12 };
    const report = searchAll(config, { ...options, symmetry: true });
    for (const { claim, steps } of report.findings.filter((found) => found.steps)) {
      const baseSpec = { scenario: id, variant, parameters: {}, seed: 1, interventions: [] };
      // Each minimal counterexample must also violate its claim in a real, timed run, with both
      // exact and fuzzy step matching. Saved tests use fuzzy matching.
      for (const fuzzySteps of [false, true]) {
        const spec = withSteps(baseSpec, steps, { smallest: true });
        const { verdicts, notApplied } = run(one, spec, { fuzzySteps });
        expect(notApplied).toEqual([]);
        expect(verdicts.find((verdict) => verdict.claim === claim)).toMatchObject({
          outcome: 'violated',
        });
      }
    }
    // Symmetry reduction changes no result.
    if (report.isSymmetric) expect(lengths(searchAll(config, options))).toEqual(lengths(report));
  });
});

describe('a random walk with faults ends in the same state as a real run', () => {
  it.each(SCENARIOS)('$lesson.id', (one) => {
    const cluster = buildCluster(one, { variant: one.lesson.variants[0]!.id, parameters: {} });
    const budgets = { crashes: 2, losses: 1, duplicates: 1, partitions: 1 };
    const config = { ...cluster, disabled: [], budgets };
    for (const { searched, real } of compareWalksWithRuns(config, 8, 80)) {
      expect(searched).toEqual(real);
    }
  });
});
