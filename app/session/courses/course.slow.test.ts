/** A lesson's position in the open course, and the step after it. */
import { beforeEach, expect, test } from 'vitest';
import { CARDS } from '../../../scenarios/cards.ts';
import type { RunSpec } from '../../../sim-core/spec/spec.ts';
import type { Pack } from '../../../sim-core/teaching/pack.ts';
import { SAMPLE, sampleRun, shownSample } from '../../testing/sample-run.ts';
import { current } from '../current.ts';
import { getFigure } from '../../model/figure/figure.ts';
import { openRun } from '../../model/run/open-run.ts';
import { applyCourseHiding } from './hiding.ts';
import { leaveCourse, findCoursePosition } from '../course.ts';
import { enterCourse } from './enter-course.ts';

const PACK: Pack = {
  id: 'mine',
  title: 'Mine',
  steps: [
    { heading: 'First' },
    { lesson: 'store/counter' },
    { question: 'who', ask: 'Who knew?' },
    { lesson: 'raft/not-built-yet' },
    { lesson: 'store/last-seat', seed: 7 },
  ],
};

beforeEach(() => enterCourse(PACK));

test('lessons and questions are counted, and the next step may be a question', () => {
  const question = { title: 'Who knew?', href: '#/teach?course=mine&step=3' };
  expect(findCoursePosition('store/counter')).toMatchObject({ number: 1, of: 3, next: question });
  expect(findCoursePosition('store/last-seat')).toMatchObject({ number: 3, of: 3, next: null });
});

test('a repeated lesson continues from the step that matches the open run', () => {
  const lesson = SAMPLE.scenario;
  const at = (change: Partial<RunSpec>) => {
    current.setState({ run: sampleRun(change) });
    const { number, next } = findCoursePosition(lesson)!;
    return [number, next?.title];
  };
  enterCourse({
    ...PACK,
    steps: [
      { lesson, variant: 'a-put-b-update' },
      { lesson },
      { lesson, seed: 2 },
      { lesson, seed: 2, parameters: { think: 80 } },
      { lesson: 'store/last-seat' },
    ],
  });
  const seed = CARDS.find(({ id }) => id === lesson)!.seed;
  const sameTitle = 'Put versus update';
  expect(at({ variant: 'a-put-b-update', seed })).toEqual([1, sameTitle]);
  expect(at({ seed })).toEqual([2, sameTitle]);
  expect(at({ seed: 2 })).toEqual([3, sameTitle]);
  expect(at({ seed: 2, parameters: { think: 80 } })).toEqual([4, 'The last seat']);
});

test('a lesson has no position outside the course, or after leaving it', () => {
  expect(findCoursePosition('store/aba')).toBeNull();
  leaveCourse();
  expect(findCoursePosition('store/counter')).toBeNull();
});

test('a run with a hidden story has no steps or reasons, and keeps its figure', () => {
  const shown = shownSample(SAMPLE, true);
  enterCourse({ ...PACK, steps: [{ lesson: SAMPLE.scenario, hide: ['text', 'verdicts'] }] });
  const hidden = applyCourseHiding(shown);
  expect(JSON.stringify(hidden.question)).not.toContain(shown.question.answer.because);
  const figure = getFigure(openRun(hidden).trace);
  expect(figure).toMatchObject({ steps: [], unused: [] });
  const { trace, beats } = openRun(shown);
  const times = beats.filter(({ event }) => event >= 0).map(({ event }) => trace.at(event));
  expect(figure.window.from).toBeLessThanOrEqual(Math.min(...times));
  expect(figure.window.until).toBeGreaterThanOrEqual(Math.max(...times));
});

test('a course hides parts of a run, and leaving the course restores them', () => {
  const shown = shownSample(SAMPLE, true);
  expect(shown.question?.next).toBeTruthy();
  const { scenario: lesson } = SAMPLE;
  expect(applyCourseHiding(shown)).toBe(shown);
  enterCourse({ ...PACK, steps: [{ lesson, hide: ['text'] }] });
  const visibleText = JSON.stringify([
    applyCourseHiding(shown).beats,
    applyCourseHiding(shown).lesson.text,
  ]);
  for (const text of [...shown.lesson.text, ...shown.beats.map((beat) => beat.text)]) {
    expect(visibleText).not.toContain(text);
  }
  expect(applyCourseHiding(shown).verdicts).toBe(shown.verdicts);
  expect(applyCourseHiding(shown)).toMatchObject({
    lesson: { challenge: '' },
    question: { next: null },
  });
  enterCourse({ ...PACK, steps: [{ lesson, hide: ['verdicts'] }] });
  expect(applyCourseHiding(shown)).toMatchObject({ verdicts: [], lesson: { claims: [] } });
  expect(applyCourseHiding(shown).lesson.text).toBe(shown.lesson.text);
  const outcomes = { parameter: 'think', claim: 'silent-conflict', title: 'How often' };
  expect(
    applyCourseHiding({ ...shown, lesson: { ...shown.lesson, outcomes } }).lesson.outcomes,
  ).toBe(undefined);
  leaveCourse();
  expect(applyCourseHiding(shown)).toBe(shown);
});
