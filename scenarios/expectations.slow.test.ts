/** The catalogue, stories and goals. `testing/sweep/` has the checks that run each lesson. */
import { describe, expect, it } from 'vitest';
import { watchStory } from '../sim-core/lesson/story.ts';
import { run } from '../sim-core/run/run.ts';
import { SCENARIOS } from './all.ts';
import { CATALOGUE } from './catalogue.ts';
import { isSolved } from './testing/sweep/goal.ts';
import { drop } from './shared/vocabulary.ts';

describe('the catalogue', () => {
  it('lists the lessons of all scenarios in the same order', () => {
    expect(SCENARIOS.map(({ lesson }) => lesson)).toEqual(CATALOGUE);
  });

  it('gives every variant a liveness claim, so that none passes vacuously', () => {
    const idle = CATALOGUE.flatMap(({ id: lesson, claims, variants }) => {
      const eventual = claims.filter(({ kind }) => kind === 'eventually');
      return variants
        .filter(
          ({ expect: expected }) => !eventual.some(({ name }) => expected[name]?.is === 'holds'),
        )
        .map(({ id }) => `${lesson}, ${id}`);
    });
    expect(idle).toEqual([]);
  });
});

describe('a story', () => {
  it('refers only to violations of claims that its variant checks', () => {
    for (const { variants } of CATALOGUE) {
      for (const { id, expect: expected, story } of variants) {
        const named = story.flatMap(({ when }) => ('violated' in when ? [when.violated] : []));
        expect(Object.keys(expected), id).toEqual(expect.arrayContaining(named));
      }
    }
  });

  it('reports a silent overwrite in exactly the runs that have one', () => {
    const scenario = SCENARIOS[0]!;
    for (const { id, story } of scenario.lesson.variants) {
      const surprises = story.filter(({ text }) => text.includes('no reply ever said'));
      for (let seed = 1; seed <= 60; seed++) {
        const story = watchStory(surprises);
        const { verdicts } = run(
          scenario,
          { scenario: scenario.lesson.id, variant: id, parameters: {}, seed, interventions: [] },
          { recorder: { event: story.see } },
        );
        const isReported = story.found(verdicts).some((event) => event >= 0);
        const silent = verdicts.find(({ claim }) => claim === 'silent-conflict');
        expect(isReported, `${id}, seed ${seed}`).toBe(silent?.outcome === 'violated');
      }
    }
  });
});

it('an edit that has no effect does not solve a goal', () => {
  const figure8 = SCENARIOS.find(({ lesson }) => lesson.id === 'raft/figure-8')!;
  const noEffect = { ...drop('S2', 'S3', 'RequestVoteReply'), n: 99 };
  const variant = 'counts-old-terms';
  expect(isSolved(figure8, { variant, seed: 1, interventions: [noEffect] })).toBe(false);
});
