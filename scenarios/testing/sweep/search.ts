/** Model checking, compared with its stored results, with real runs and with two slow oracles. */
import { expect, it } from 'vitest';
import { isDeep } from '../../../sim-core/testing/depth.ts';
import { checkOrders } from '../orders.ts';
import { canEnumerate } from '../../../sim-core/explore/exhaustive/check-interleavings.ts';
import type { SearchOptions, SearchReport } from '../../../sim-core/reports/search.ts';
import { searchAll } from '../../../sim-core/explore/exhaustive/search.ts';
import type { MinimalModel, Scenario } from '../../../sim-core/lesson/scenario.ts';
import { buildCluster, run } from '../../../sim-core/run/run.ts';
import { withSteps } from '../../../sim-core/spec/steps.ts';
import { compareWalksWithRuns } from '../../../sim-core/testing/paths.ts';
import { searchBothWays } from '../../../sim-core/testing/reference-search.ts';
import { searchLesson } from '../search-lesson.ts';
import { createSpec } from './lesson-runs.ts';

/** A search with more states runs only for a deep lesson. */
const SMALL_SEARCH = 20_000;

export function checkSearch(scenario: Scenario): void {
  const { lesson, searched } = scenario;
  const variants = listModelVariants(scenario);

  const small = variants.filter((variant) => (searched?.[variant]?.states ?? 0) <= SMALL_SEARCH);
  if (isDeep(lesson.id) || small.length === variants.length) {
    it('search: equals the stored result', () => {
      expect(searchLesson(scenario), `npm run update -- ${lesson.id}`).toEqual({
        searched,
        differences: [],
      });
    });
  } else {
    // A stored doubt depends on the other variants' searches, so doubts are not compared.
    it.each(small)('search: equals the stored result: %s', (variant) => {
      const { doubts: _, ...stored } = searched![variant]!;
      const minimalModel = (id: string) => (id === variant ? scenario.minimalModel!(id) : null);
      expect(searchLesson({ ...scenario, minimalModel })).toMatchObject({
        searched: { [variant]: stored },
        differences: [],
      });
    });
  }

  const replayed = isDeep(lesson.id) ? variants : variants.slice(0, 1);
  it.each(replayed)('counterexamples: replay as real runs: %s', (variant) => {
    const config = scenario.minimalModel!(variant)!;
    const options = { seed: 1, endsAtViolation: true, depth: 12 };
    const report = searchAll(config, { ...options, symmetry: true });
    for (const { claim, steps } of report.findings.filter((one) => one.outcome === 'violated')) {
      // Each minimal counterexample must also violate its claim in a real, timed run, with both
      // exact and fuzzy step matching. Saved tests use fuzzy matching.
      for (const fuzzySteps of [false, true]) {
        const spec = withSteps(createSpec(scenario, variant), steps, { smallest: true });
        const { verdicts, notApplied } = run(scenario, spec, { fuzzySteps });
        expect(notApplied).toEqual([]);
        expect(verdicts.find((verdict) => verdict.claim === claim)).toMatchObject({
          outcome: 'violated',
        });
      }
    }
    // Symmetry reduction changes no result.
    if (report.isSymmetric)
      expect(listLengths(searchAll(config, options))).toEqual(listLengths(report));
  });

  it('states: a random walk with faults ends in the same state as a real run', () => {
    const cluster = buildCluster(scenario, createSpec(scenario, lesson.variants[0]!.id));
    const budgets = { crashes: 2, losses: 1, duplicates: 1, partitions: 1 };
    const config = { ...cluster, disabled: [], budgets };
    for (const states of compareWalksWithRuns(config, isDeep(lesson.id) ? 8 : 2, 80)) {
      expect(states.searched).toEqual(states.real);
    }
  });

  it.each(variants.slice(-1))(
    'reference search: agrees under every kind of fault: %s',
    (variant) => {
      const budgets = { crashes: 1, losses: 1, duplicates: 1, partitions: 1 };
      expectSameAsReference(scenario.minimalModel!(variant)!, budgets, 120);
    },
  );
}

export function checkAllOrders(scenario: Scenario): void {
  const enumerable = listModelVariants(scenario).filter((variant) =>
    canEnumerate(scenario, variant),
  );
  it.each(enumerable)('orders: all interleavings agree with the state graph: %s', (variant) => {
    expect(checkOrders(scenario, variant).wrong).toEqual([]);
  });
}

/** Lists the variants that have a minimal model. */
export function listModelVariants({ lesson, minimalModel }: Scenario): string[] {
  return lesson.variants.map(({ id }) => id).filter((id) => minimalModel?.(id));
}

export function expectSameAsReference(
  config: MinimalModel,
  budgets: NonNullable<SearchOptions['budgets']>,
  states: number,
): Partial<SearchReport> {
  const { memoized, reference } = searchBothWays(config, { budgets, seed: 1 }, states);
  expect(memoized.report).toEqual(reference.report);
  expect(memoized.rows === reference.rows, 'the same states in the same order').toBe(true);
  return memoized.report;
}

function listLengths({ findings }: SearchReport): (number | string)[] {
  return findings.map((one) => (one.outcome === 'violated' ? one.steps.length : one.outcome));
}
