/** Coverage of safety claims (model-checked or sampled), compared with actual searches. */
import { describe, expect, it } from 'vitest';
import { checkRows } from '../sim-core/explore/check.ts';
import { searchLesson } from '../sim-core/explore/search-lesson.ts';
import { searchAll } from '../sim-core/explore/states/search.ts';
import { tallyRuns } from '../sim-core/explore/tally.ts';
import { assert } from '../sim-core/base/assert.ts';
import { footingLimits } from '../sim-core/run/footing.ts';
import { footingsOf, withFootings } from '../sim-core/run/footings.ts';
import type { Scenario, Smallest } from '../sim-core/run/scenario.ts';
import { SCENARIOS } from './all.ts';

describe('the stored search results (`npm run update`)', () => {
  it('list exactly the variants that have a minimal model', () => {
    for (const { lesson, smallest, searched = {} } of SCENARIOS) {
      const variants = lesson.variants.map(({ id }) => id).filter((id) => smallest?.(id));
      expect(Object.keys(searched), lesson.id).toEqual(variants);
    }
  });
});

describe('the coverage of a safety claim', () => {
  const counter = scenarioOf('store/counter');
  const fixed = 'compare-and-swap';
  const smallestOf = (variant: string): Smallest => {
    const config = counter.smallest?.(variant);
    assert(!!config, 'the counter has a minimal model');
    return config;
  };
  const whyOf = (scenario: Scenario, variant: string, claim: string) => {
    const footing = footingsOf(scenario, variant)[claim];
    return footing?.on === 'seeds' ? footing.why : footing?.on;
  };
  const searchedWith = (smallest: (variant: string) => Smallest | null) => {
    const { searched, differences } = searchLesson({ ...counter, smallest });
    return { scenario: { ...counter, smallest, searched }, differences };
  };

  it('gives the number of states searched, and the disabled timers', () => {
    const footing = footingsOf(counter, fixed)['update-lost'];
    expect(footing).toMatchObject({
      on: 'all states',
      states: searchAll(smallestOf(fixed)).states,
    });
    expect(footing && footingLimits(footing)).toContain('store/timeout never fires');
  });

  it('is omitted for expected violations and for liveness claims', () => {
    const claims = Object.keys(footingsOf(counter, 'get-update'));
    expect(claims).toContain('every-loss-is-noticed');
    expect(claims).not.toContain('update-lost');
    expect(claims).not.toContain('everybody-counts');
  });

  it('is sampled if the search finds no violation in any variant', () => {
    const { scenario, differences } = searchedWith(() => smallestOf(fixed));
    expect(whyOf(scenario, fixed, 'update-lost')).toContain('may be too small');
    expect(differences).toContain(
      'get-update: update-lost is expected as “sometimes”, and its search says “holds”.',
    );
  });

  it('is sampled if the search never exercises the claim', () => {
    const { scenario } = searchedWith((variant) => {
      const config = smallestOf(variant);
      return { ...config, nodes: config.nodes.filter(({ name }) => name === 'server') };
    });
    expect(whyOf(scenario, fixed, 'exactly-once')).toContain('does not exercise this claim');
  });

  it('is marked as not exercised if neither states nor seeds exercise it', () => {
    const caches = scenarioOf('kvs/two-caches');
    const scenario = { ...caches, searched: searchLesson(caches).searched };
    const footings = footingsOf(scenario, caches.lesson.variants[0].id);
    expect(footings['append-stream-is-a-prefix']).toMatchObject({
      on: 'all states',
      exercised: false,
    });
    expect(footingLimits(footings['append-stream-is-a-prefix'])).toContain('premise never occurs');
    expect(footings['root-seq-never-decreases']).not.toHaveProperty('exercised');
  });

  it('is sampled if the search finds a violation', () => {
    const { scenario, differences } = searchedWith(() => smallestOf('get-and-update'));
    expect(whyOf(scenario, fixed, 'update-lost')).toContain('violates this claim');
    expect(differences).toHaveLength(1);
  });

  it('is sampled if the claim depends on time or no search is stored', () => {
    expect(
      whyOf(
        scenarioOf('kvs/slow-handler'),
        scenarioOf('kvs/slow-handler').lesson.variants[1]?.id ?? '',
        'short-requests-wait',
      ),
    ).toContain('depends on elapsed time');
    expect(whyOf({ ...counter, searched: {} }, fixed, 'update-lost')).toContain(
      'no result is stored',
    );
  });

  it('gives the lesson’s reason if there is no minimal model', () => {
    const whyNoSmallest = (variant: string, claim: string) => `${variant} has none for ${claim}.`;
    const scenario = { ...counter, smallest: () => null, whyNoSmallest };
    expect(whyOf(scenario, fixed, 'update-lost')).toBe(`${fixed} has none for update-lost.`);
  });

  it('gives the seed count in a check, and is omitted if the check failed', () => {
    const scenario = { ...counter, searched: {} };
    const tally = tallyRuns(scenario, { variant: fixed, parameters: {} }, { first: 1, last: 3 });
    const rows = checkRows(counter.lesson, fixed, tally).filter(
      (row) => row.claim === 'update-lost',
    );
    expect(withFootings(rows, scenario)).toMatchObject([{ footing: { on: 'seeds', seeds: 3 } }]);
    const failed = rows.map((row) => ({ ...row, ok: false }));
    expect(withFootings(failed, scenario)).toEqual(failed);
  });
});

function scenarioOf(id: string): Scenario {
  const scenario = SCENARIOS.find(({ lesson }) => lesson.id === id);
  assert(scenario !== undefined, `the scenario ${id} exists`);
  return scenario;
}
