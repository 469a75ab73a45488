/** A lesson has the same data, question and answer key in QuickJS as in the host. */
import { readFileSync } from 'node:fs';
import { expect, it } from 'vitest';
import { findQuestion } from '../sim-core/explore/seeds/outcome-rates.ts';
import { loadSource, unwrap } from '../sim-core/testing/authoring/user-protocol.ts';
import { loadAssets } from './assets.ts';
import { loadIsolatedScenario } from './load.ts';

it('gives the same lesson, with an outcome that only a search finds', async () => {
  const source = readFileSync('examples/lesson.ts', 'utf8')
    .replace('[1, 20]', '[1, 15.01]')
    .replace("'0':", "'30':");
  const { scenario, spec } = loadSource(source);
  const isolated = unwrap(await loadIsolatedScenario(await loadAssets(), source));
  const question = findQuestion(isolated, spec);
  expect(isolated.lesson).toEqual(scenario.lesson);
  expect(question).toEqual(findQuestion(scenario, spec));
  expect(question).toMatchObject({
    choices: [{ text: '30' }, { text: '10' }, { text: '20' }],
    possibilities: [{ isPossible: false }, { seed: 1 }, { interventions: [{ do: 'steps' }] }],
  });
});
