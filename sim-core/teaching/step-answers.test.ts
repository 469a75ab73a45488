import { describe, expect, it } from 'vitest';
import type { AnswerOrigin, ChallengeAnswer, LessonAnswer } from './answer.ts';
import type { LessonDefaults } from './match-step.ts';
import { writePack, type LessonStep, type Step } from './pack.ts';
import { readPack } from './read-pack.ts';
import { findChallengeAnswer, findStepAnswer } from './step-answers.ts';
import { getStepId, withStepIds } from './step-id.ts';

const lesson = 'store/counter';
const CARD: LessonDefaults = {
  variants: [
    { id: 'plain', title: 'Plain', expect: {} },
    { id: 'fixed', title: 'Fixed', expect: {} },
  ],
  seed: 1,
  parameters: [],
};

function answer(seed: number, origin: AnswerOrigin = {}): LessonAnswer {
  return { lesson, variant: 'plain', seed, parameters: {}, choice: 0, sure: 'sure', ...origin };
}

/** Returns the index of each step's answer, or -1. */
function match(steps: readonly Step[], answers: readonly LessonAnswer[]): number[] {
  return steps
    .filter((step) => 'lesson' in step)
    .map((step) => findStepAnswer({ id: 'week', steps }, step, CARD, answers))
    .map((found) => (found ? answers.indexOf(found) : -1));
}

describe('the id of a step', () => {
  it('depends on its question only, and is the same in every release', () => {
    const step: LessonStep = { lesson, seed: 7 };
    expect(getStepId(step)).toBe('ad51cf60');
    expect(getStepId({ ...step, text: 'A note', hide: ['text'] })).toBe(getStepId(step));
    expect(getStepId({ ...step, seed: 8 })).not.toBe(getStepId(step));
    expect(getStepId({ ...step, view: {} })).not.toBe(getStepId(step));
  });

  it('is unique in a pack, even for identical steps', () => {
    const read = (steps: readonly Step[]) => {
      return readPack(writePack({ id: 'week', title: 'Week', steps }, 'without'));
    };
    const steps = withStepIds([{ lesson }, { lesson }, { challenge: 'make/lost-booking' }]);
    expect(read(steps)).toMatchObject({ value: { pack: { steps }, notices: [] } });
    expect(read([...steps, { lesson, id: getStepId({ lesson }) }])).toMatchObject({
      error: expect.stringMatching(/^Step 4: the id .* is already used/),
    });
  });
});

describe('an answer to a built-in lesson', () => {
  it('counts in no course if it is practice, and only in its own course otherwise', () => {
    expect(match([{ lesson }], [answer(1, { isPractice: true })])).toEqual([-1]);
    const step = getStepId({ lesson });
    expect(match([{ lesson }], [answer(1, { course: 'other', step })])).toEqual([-1]);
    expect(match([{ lesson }], [answer(1, { course: 'week', step })])).toEqual([0]);
  });

  it('stays with its step when the runs are corrected', () => {
    const steps = [
      { lesson, id: 'a', seed: 3, variant: 'fixed' },
      { lesson, id: 'b', seed: 2 },
    ];
    expect(match(steps, [answer(2, { course: 'week', stepId: 'a' })])).toEqual([0, -1]);
  });

  it('is matched by its run if no step has its id', () => {
    const steps = [2, 3].map((seed) => ({ lesson, seed }));
    expect(match(steps, [answer(3, { course: 'week', stepId: 'gone' })])).toEqual([-1, 0]);
  });

  it('does not move to a new step that asks about another run', () => {
    const steps = [{ lesson, id: 'new' }];
    expect(match(steps, [answer(3, { course: 'week', stepId: 'removed' })])).toEqual([-1]);
  });

  it('counts for both of two identical steps', () => {
    const steps = ['a', 'b'].map((id) => ({ lesson, id }));
    expect(match(steps, [answer(1, { course: 'week', stepId: 'b' })])).toEqual([0, 0]);
  });

  it('counts without an origin, unless the course has its own', () => {
    const own = answer(5, { course: 'week', stepId: 'gone' });
    expect(match([{ lesson }], [answer(1)])).toEqual([0]);
    expect(match([{ lesson }], [own, answer(1)])).toEqual([0]);
  });

  it('stays with its step without an origin, when the editor corrects a pack without ids', () => {
    const [first, second] = withStepIds([{ lesson, seed: 7 }, { lesson }]);
    expect(match([{ ...first!, seed: 8 }, second!], [answer(7)])).toEqual([0, -1]);
  });
});

it('applies the same rules to a challenge', () => {
  const step = { challenge: 'make/lost-booking' };
  const attempt = (origin: AnswerOrigin): ChallengeAnswer => ({ ...step, tiles: [], ...origin });
  const find = (...origins: AnswerOrigin[]) => {
    return findChallengeAnswer({ id: 'week' }, step, origins.map(attempt));
  };
  expect(find({ isPractice: true }, { course: 'other' })).toBeNull();
  expect(find({})).toEqual(attempt({}));
  expect(find({}, { course: 'week', stepId: 'gone' })).toMatchObject({ course: 'week' });
});
