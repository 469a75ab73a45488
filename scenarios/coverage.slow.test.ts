/** Coverage of safety claims (model-checked or sampled), compared with actual searches. */
import { describe, expect, it } from 'vitest';
import { checkRows } from '../sim-core/explore/seeds/check.ts';
import { searchLesson } from './testing/search-lesson.ts';
import { searchAll } from '../sim-core/explore/exhaustive/search.ts';
import { tallyRuns } from '../sim-core/explore/seeds/tally.ts';
import { assert } from '../sim-core/base/assert.ts';
import { computeCoverage, withCoverage } from '../sim-core/run/display/claim-coverage.ts';
import type { Scenario, MinimalModel } from '../sim-core/lesson/scenario.ts';
import { SCENARIOS } from './all.ts';
import { describeCoverageLimits } from '../sim-core/lesson/words/describe-budgets.ts';

describe('the stored search results (`npm run update`)', () => {
  it('list exactly the variants that have a minimal model', () => {
    for (const { lesson, minimalModel, searched = {} } of SCENARIOS) {
      const variants = lesson.variants.map(({ id }) => id).filter((id) => minimalModel?.(id));
      expect(Object.keys(searched), lesson.id).toEqual(variants);
    }
  });
});

describe('the coverage of a safety claim', () => {
  const counter = getScenario('store/counter');
  const fixed = 'compare-and-swap';
  const getModel = (variant: string): MinimalModel => {
    const config = counter.minimalModel?.(variant);
    assert(!!config, 'the counter has a minimal model');
    return config;
  };
  const getReason = (scenario: Scenario, variant: string, claim: string) => {
    const coverage = computeCoverage(scenario, variant)[claim];
    return coverage?.on === 'seeds' ? coverage.why : coverage?.on;
  };
  const searchWith = (minimalModel: (variant: string) => MinimalModel | null) => {
    const { searched, differences } = searchLesson({ ...counter, minimalModel });
    return { scenario: { ...counter, minimalModel, searched }, differences };
  };

  it('gives the number of states searched, and the disabled timers', () => {
    const coverage = computeCoverage(counter, fixed)['update-lost'];
    expect(coverage).toMatchObject({
      on: 'all states',
      states: searchAll(getModel(fixed)).states,
    });
    expect(coverage && describeCoverageLimits(coverage)).toContain('store/timeout never fires');
  });

  it('is omitted for expected violations and for liveness claims', () => {
    const claims = Object.keys(computeCoverage(counter, 'get-update'));
    expect(claims).toContain('every-loss-is-noticed');
    expect(claims).not.toContain('update-lost');
    expect(claims).not.toContain('everybody-counts');
  });

  it('is sampled if the search finds no violation in any variant', () => {
    const { scenario, differences } = searchWith(() => getModel(fixed));
    expect(getReason(scenario, fixed, 'update-lost')).toContain('may be too small');
    expect(differences).toContain(
      'get-update: update-lost is expected as “sometimes”, but model checking reports “holds”.',
    );
  });

  it('is sampled if the search never exercises the claim', () => {
    const { scenario } = searchWith((variant) => {
      const config = getModel(variant);
      return { ...config, nodes: config.nodes.filter(({ name }) => name === 'server') };
    });
    expect(getReason(scenario, fixed, 'exactly-once')).toContain('does not exercise this claim');
  });

  it('is marked as not exercised if neither states nor seeds exercise it', () => {
    const caches = getScenario('kvs/two-caches');
    const scenario = { ...caches, searched: searchLesson(caches).searched };
    const coverages = computeCoverage(scenario, caches.lesson.variants[0].id);
    expect(coverages['append-stream-is-a-prefix']).toMatchObject({
      on: 'all states',
      exercised: false,
    });
    expect(describeCoverageLimits(coverages['append-stream-is-a-prefix'])).toContain(
      'premise never occurs',
    );
    expect(coverages['root-seq-never-decreases']).not.toHaveProperty('exercised');
  });

  it('is sampled if the search finds a violation', () => {
    const { scenario, differences } = searchWith(() => getModel('get-and-update'));
    expect(getReason(scenario, fixed, 'update-lost')).toContain('violates this claim');
    expect(differences).toHaveLength(1);
  });

  it('is sampled if the claim depends on time or no search is stored', () => {
    expect(
      getReason(
        getScenario('kvs/slow-handler'),
        getScenario('kvs/slow-handler').lesson.variants[1]?.id ?? '',
        'short-requests-wait',
      ),
    ).toContain('depends on elapsed time');
    expect(getReason({ ...counter, searched: {} }, fixed, 'update-lost')).toContain(
      'no result is stored',
    );
  });

  it('gives the lesson’s reason if there is no minimal model', () => {
    const whyNoModel = (variant: string, claim: string) => `${variant} has none for ${claim}.`;
    const scenario = { ...counter, minimalModel: () => null, whyNoModel };
    expect(getReason(scenario, fixed, 'update-lost')).toBe(`${fixed} has none for update-lost.`);
  });

  it('gives the seed count in a check, and is omitted if the check failed', () => {
    const scenario = { ...counter, searched: {} };
    const tally = tallyRuns(scenario, { variant: fixed, parameters: {} }, { first: 1, last: 3 });
    const rows = checkRows(counter.lesson, fixed, tally).filter(
      (row) => row.claim === 'update-lost',
    );
    expect(withCoverage(rows, scenario)).toMatchObject([{ footing: { on: 'seeds', seeds: 3 } }]);
    const failed = rows.map((row) => ({ ...row, ok: false }));
    expect(withCoverage(failed, scenario)).toEqual(failed);
  });
});

function getScenario(id: string): Scenario {
  const scenario = SCENARIOS.find(({ lesson }) => lesson.id === id);
  assert(scenario !== undefined, `the scenario ${id} exists`);
  return scenario;
}
