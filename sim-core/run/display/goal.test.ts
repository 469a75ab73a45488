/** A goal is watched only after the user attempts it with the required method. */
import { expect, it } from 'vitest';
import { scenario as counter } from '../../../scenarios/store/lessons/counter/scenario.ts';
import { scenario as put } from '../../../scenarios/store/lessons/put-versus-update/scenario.ts';
import { runForDisplay } from './display-run.ts';
import { watchGoal } from './goal.ts';
import type { Goal, GoalEdits } from '../../lesson/lesson.ts';
import { areEditsAllowed } from './goal-edits.ts';
import type { Fault, Intervention, Settings } from '../../spec/spec.ts';

it.each<readonly [Goal['by'], Settings, boolean]>([
  ['text', {}, false],
  ['text', { think: 5 }, false],
  ['text', { who: '' }, true],
  ['seed', {}, true],
  ['seed', { think: 5 }, false],
  [{ think: [0, 9] }, { think: 9, who: 'A' }, false],
  [{ think: [0, 9] }, { think: 9 }, true],
  [{ think: [0, 9] }, { think: 10 }, false],
  [{ think: [0, 9] }, { think: '5' }, false],
])('by %j, with %j: %s', (by, parameters, isTried) => {
  const who = { name: 'who', title: 'Who', unit: 'text', usual: 'B' } as const;
  const all = [...counter.lesson.parameters, who];
  const lesson = { ...counter.lesson, parameters: all, goal: { variant: 'a', by, why: '' } };
  const spec = { scenario: lesson.id, variant: 'a', parameters, seed: 1, interventions: [] };
  expect(watchGoal({ lesson }, spec) !== null).toBe(isTried);
});

const drop = { do: 'drop', from: 'B', to: 'server', type: 'put', n: 0, copy: 0 } as const;
const inject = (fault: Fault): Intervention => ({ do: 'fault', at: 1, fault });
const crash = inject({ type: 'crash', node: 'server' });
const restart = inject({ type: 'restart', node: 'server' });
const isolate = (node: string) => inject({ type: 'partition', wall: { type: 'isolate', node } });

it.each<readonly [GoalEdits, readonly Intervention[], boolean]>([
  [{ kinds: ['drop'] }, [crash], false],
  [{ kinds: ['drop'] }, [drop, restart], false],
  [{ kinds: ['drop'], most: 1 }, [drop, { ...drop, from: 'A' }], false],
  [{ kinds: ['crash'], most: 1 }, [crash, restart], true],
  [{ most: 1 }, [{ do: 'loseReplies', from: 0, until: 9 }], false],
  [{ at: ['A'] }, [drop], false],
  [{ at: ['B', 'server'] }, [drop, crash], true],
  [{ spares: ['server'] }, [crash], false],
  [{ spares: ['server'] }, [drop], true],
  [{ separates: ['A', 'B', 'C'] }, [isolate('A')], false],
  [{ separates: ['A', 'B', 'C'] }, [isolate('A'), isolate('B')], true],
])('the edits %j allow %j: %s', (edits, interventions, isAllowed) => {
  expect(areEditsAllowed(edits, interventions)).toBe(isAllowed);
});

it('an edit does not solve a task that is about a parameter', () => {
  const { id: scenario, goal } = counter.lesson;
  const parameters = { think: 1000 };
  const spec = { scenario, variant: goal!.variant, parameters, seed: 1, interventions: [] };
  expect(watchGoal(counter, spec)).not.toBeNull();
  expect(watchGoal(counter, { ...spec, interventions: [crash] })).toBeNull();
});

it('a crash does not solve a task that says to drop a message', () => {
  const spec = { scenario: put.lesson.id, variant: 'both-put', parameters: {}, seed: 1 };
  const options = { asks: false, isFrozen: false };
  const runs = [drop, crash].map((one) => {
    return runForDisplay([put], { ...spec, interventions: [one] }, options);
  });
  expect(runs).toMatchObject([{ value: { solved: true } }, { value: { solved: false } }]);
});
