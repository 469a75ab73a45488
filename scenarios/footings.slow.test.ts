/** What each *never* is said to stand on, held against a search. */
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
  it('have every variant that has a smallest configuration, and no other', () => {
    for (const { lesson, smallest, searched = {} } of SCENARIOS) {
      const variants = lesson.variants.map(({ id }) => id).filter((id) => smallest?.(id));
      expect(Object.keys(searched), lesson.id).toEqual(variants);
    }
  });
});

describe('a never', () => {
  const counter = scenarioOf('store/counter');
  const fixed = 'compare-and-swap';
  const smallestOf = (variant: string): Smallest => {
    const config = counter.smallest?.(variant);
    assert(!!config, 'the counter has a smallest configuration');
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

  it('stands on as many states as a search counts, and says which time-outs these lack', () => {
    const footing = footingsOf(counter, fixed)['update-lost'];
    expect(footing).toMatchObject({
      on: 'all states',
      states: searchAll(smallestOf(fixed)).states,
    });
    expect(footing && footingLimits(footing)).toContain('store/timeout never runs out');
  });

  it('is no claim that is to be violated, nor one that something happens', () => {
    const claims = Object.keys(footingsOf(counter, 'get-update'));
    expect(claims).toContain('every-loss-is-noticed');
    expect(claims).not.toContain('update-lost');
    expect(claims).not.toContain('everybody-counts');
  });

  it('does not stand on a search in which no variant could violate it', () => {
    const { scenario, differences } = searchedWith(() => smallestOf(fixed));
    expect(whyOf(scenario, fixed, 'update-lost')).toContain('may be too small');
    expect(differences).toContain(
      'get-update: update-lost is expected as “sometimes”, and its search says “holds”.',
    );
  });

  it('does not stand on a search in which nothing happens that it is about', () => {
    const { scenario } = searchedWith((variant) => {
      const config = smallestOf(variant);
      return { ...config, nodes: config.nodes.filter(({ name }) => name === 'server') };
    });
    expect(whyOf(scenario, fixed, 'exactly-once')).toContain('does not exercise it');
  });

  it('that neither states nor seeds exercise is marked as such', () => {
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

  it('does not stand on a search that violates it', () => {
    const { scenario, differences } = searchedWith(() => smallestOf('get-and-update'));
    expect(whyOf(scenario, fixed, 'update-lost')).toContain('violates it');
    expect(differences).toHaveLength(1);
  });

  it('stands on seeds where it is about time, or no search is on record', () => {
    expect(
      whyOf(
        scenarioOf('kvs/slow-handler'),
        scenarioOf('kvs/slow-handler').lesson.variants[1]?.id ?? '',
        'short-requests-wait',
      ),
    ).toContain('rests on time');
    expect(whyOf({ ...counter, searched: {} }, fixed, 'update-lost')).toContain('No search');
  });

  it('says its lesson’s reason where there is no smallest configuration', () => {
    const whyNoSmallest = (variant: string, claim: string) => `${variant} has none for ${claim}.`;
    const scenario = { ...counter, smallest: () => null, whyNoSmallest };
    expect(whyOf(scenario, fixed, 'update-lost')).toBe(`${fixed} has none for update-lost.`);
  });

  it('says in a check how many seeds were tried, and nothing where it has failed', () => {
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
  assert(scenario !== undefined, `there is ${id}`);
  return scenario;
}
