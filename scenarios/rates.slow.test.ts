/** Stated rates of the models and examples, which no sweep includes, and planted wrong rates. */
import { readdirSync, readFileSync } from 'node:fs';
import { expect, it } from 'vitest';
import { chooseShare } from '../sim-core/testing/depth.ts';
import { loadSource } from '../sim-core/testing/authoring/user-protocol.ts';
import { SCENARIOS as MODELS } from './models/scenarios.ts';
import { LessonRuns } from './testing/sweep/lesson-runs.ts';
import { findWrongRates } from './testing/sweep/rates.ts';
import { sometimes } from './shared/vocabulary.ts';

it.each(chooseShare('models', MODELS))('$lesson.id states the right rates', (scenario) => {
  expect(findWrongRates(new LessonRuns(scenario))).toEqual([]);
});

const EXAMPLES = readdirSync('examples').filter((name) => /^[\w-]+\.ts$/.test(name));

it.each(chooseShare('examples', EXAMPLES))('examples/%s states the right rates', (name) => {
  const { scenario } = loadSource(readFileSync(`examples/${name}`, 'utf8'));
  expect(findWrongRates(new LessonRuns(scenario))).toEqual([]);
});

/** Returns runs that violate a claim at exactly the actual rate. Both rates are percentages. */
function createRuns(stated: number, actual: number, more = {}) {
  const variants = [{ id: 'buggy', expect: { safe: sometimes(stated) } }];
  const runs = new LessonRuns({ lesson: { claims: [{ name: 'safe' }], variants, ...more } });
  runs.getRunner = () => (seed) => {
    const outcome = (seed * actual) % 100 < actual ? 'violated' : 'holds';
    return { verdicts: [{ claim: 'safe', outcome, premises: 1 }], measured: [] };
  };
  return runs;
}

it.each([
  [3, 44],
  [48, 32],
  [48, 64],
  [1, 0],
  [1, 6],
  [99, 100],
  [99, 94],
])('rejects a stated percentage of %i if the true one is %i', (stated, actual) => {
  expect(findWrongRates(createRuns(stated, stated))).toEqual([]);
  expect(findWrongRates(createRuns(stated, actual))).toEqual([
    expect.stringMatching(/^buggy, safe/),
  ]);
});

it('reports a rate that it has not compared', () => {
  expect(findWrongRates(createRuns(5, 5, { elsewhere: sometimes(5) }))).toEqual([
    'Only 1 of 2 rates were compared.',
  ]);
});
