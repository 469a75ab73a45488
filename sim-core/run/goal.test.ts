/** A goal is watched only after the user attempts it with the required method. */
import { expect, it } from 'vitest';
import { scenario as counter } from '../../scenarios/store/counter/scenario.ts';
import { watchGoal } from './goal.ts';
import type { Goal } from '../lesson/lesson.ts';
import type { Settings } from '../spec/spec.ts';

it.each<readonly [Goal['by'], Settings, boolean]>([
  ['text', {}, false],
  ['text', { think: 5 }, false],
  ['text', { who: '' }, true],
  [{ think: [0, 9] }, { think: 9 }, true],
  [{ think: [0, 9] }, { think: 10 }, false],
  [{ think: [0, 9] }, { think: '5' }, false],
])('by %j, with %j: %s', (by, parameters, isTried) => {
  const lesson = { ...counter.lesson, goal: { variant: 'a', by, why: '' } };
  const spec = { scenario: lesson.id, variant: 'a', parameters, seed: 1, interventions: [] };
  expect(watchGoal(lesson, spec) !== null).toBe(isTried);
});
