/** The figures of every lesson's question and answer. */
import { describe, expect, it } from 'vitest';
import { CATALOGUE } from '../../../scenarios/catalogue.ts';
import { getTimeScale } from '../axis/time-scale.ts';
import { attachFigure, getFigure } from '../figure/figure.ts';
import { shownSample } from '../../testing/sample-run.ts';
import { openRun } from './open-run.ts';
import { truncateRun, viewForAnswer, viewForQuestion } from './question-state.ts';
import type { QuestionState } from './question-state.ts';

describe.each(CATALOGUE)('$id', ({ id, seed, variants }) => {
  it('asks without pointing at the answer, and answers with the whole figure', () => {
    const spec = { scenario: id, variant: variants[0]!.id, seed, parameters: {} };
    const payload = shownSample({ ...spec, interventions: [] }, true);
    const whole = openRun(payload);
    const question = payload.question!;
    const asking: QuestionState = {
      question,
      whole,
      given: null,
      isRevealed: false,
      example: null,
    };
    const { window } = getFigure(whole.trace)!;
    for (const axis of ['story', 'physical'] as const) {
      const { toAxis } = getTimeScale(whole.trace, axis);
      const { from, until } = viewForQuestion(asking, axis);
      const known = toAxis(whole.trace.at(question.stop)) - toAxis(from);
      expect(known / (toAxis(until) - toAxis(from))).toBeGreaterThan(0.6);
      const answer = viewForAnswer(asking, axis) ?? window;
      expect(answer.from).toBeLessThanOrEqual(window.from + 1);
      expect(answer.until).toBeGreaterThanOrEqual(window.until - 1);
    }
    const { key, steps } = getFigure(truncateRun(whole, question.stop).trace)!;
    expect(steps).toEqual([]);
    // The same past with another ending has the same emphasis.
    const beats = whole.beats.filter(({ event }) => event < question.stop);
    const ending = { text: '', event: whole.trace.length - 1 };
    const other = { ...whole, beats: [...beats, ending], verdicts: [] };
    attachFigure(other, whole.lesson.picture ?? null);
    expect(getFigure(truncateRun(other, question.stop).trace)?.key).toEqual(key);
  });
});

it('keeps the true arrival time of a message that is in flight at the question', () => {
  const spec = { scenario: 'store/counter', variant: 'get-and-update', seed: 7, parameters: {} };
  const payload = shownSample({ ...spec, interventions: [] }, true);
  const whole = openRun(payload);
  const { stop } = payload.question!;
  const { messages } = truncateRun(whole, stop).spans;
  expect(messages).toMatchObject([{ fate: 'underway', due: whole.trace.at(stop) }]);
});
