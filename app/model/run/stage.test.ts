/** The link fields of a lesson's stages, and the runs that they name. */
import { expect, it } from 'vitest';
import { writeLink, type LinkView } from '../../../sim-core/spec/link.ts';
import { parseLink } from '../../../sim-core/spec/schema.ts';
import { SAMPLE, shownSample } from '../../testing/sample-run.ts';
import { openRun } from './open-run.ts';
import type { QuestionState } from './question-state.ts';
import { isOutcomeSecret, readStage, writeStage } from './stage.ts';

const payload = shownSample({ ...SAMPLE, seed: 19 }, true);
const whole = openRun(payload);

function follow(view: LinkView): QuestionState {
  const { isRevealed, example } = readStage(whole, view);
  const shown = example && { ...example, whole: openRun(shownSample(example.spec)) };
  return {
    question: payload.question!,
    whole,
    given: null,
    isRevealed,
    example: shown ? { ...shown, question: null } : null,
  };
}

it.each([
  ['ask', true],
  ['story.stage=intro&story.step=2', true],
  ['story.stage=answer', false],
  ['story.stage=answer&story.seed=3&story.step=1', false],
  ['story.stage=fix&story.step=3', false],
  ['story.stage=fix&story.variant=both-update', false],
  ['story.stage=fix&story.variant=a-put-b-update&story.seed=5', false],
])('writes ?%s as it reads it', (query, isSecret) => {
  const hash = `#/${SAMPLE.scenario}?${query}`;
  const { spec, view } = parseLink(hash).value!;
  const asking = follow(view);
  expect(writeLink({ spec, view: writeStage(asking, view.step ?? null) })).toBe(hash);
  expect(isOutcomeSecret(asking)).toBe(isSecret);
});

it('opens the question for an unknown stage, and the fix for an unknown variant', () => {
  expect(readStage(whole, { stage: 'end' })).toEqual({
    isRevealed: false,
    notice: 'The link names the unknown stage “end”. The options are intro, answer, fix.',
  });
  expect(readStage(whole, { stage: 'fix', shownVariant: 'nope' })).toMatchObject({
    example: { spec: { variant: whole.lesson.fix!.variant } },
    notice: expect.stringContaining('unknown variant “nope”'),
  });
});

it('shows no variant of a lesson whose fix a course hides', () => {
  const { fix: _, ...lesson } = whole.lesson;
  expect(readStage({ ...whole, lesson }, { stage: 'fix', shownVariant: 'both-put' })).toEqual({
    isRevealed: true,
    notice: 'The link names the fix, but this run has none to show.',
  });
});
