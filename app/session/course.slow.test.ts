/** A lesson's position in the open course, and the step after it. */
import { beforeEach, expect, test } from 'vitest';
import { CARDS } from '../../scenarios/cards.ts';
import type { RunSpec } from '../../sim-core/run/spec.ts';
import type { Pack } from '../../sim-core/teaching/pack.ts';
import { SAMPLE, sampleRun, shownSample } from '../testing/sample-run.ts';
import { current } from './current.ts';
import { asInCourse, enterCourse, leaveCourse, stepAfter } from './course.ts';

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

test('only lessons are counted, and the next step may be a question', () => {
  const question = { title: 'Who knew?', href: '#/teach?course=mine&step=3' };
  expect(stepAfter('store/counter')).toMatchObject({ number: 1, of: 2, next: question });
  expect(stepAfter('store/last-seat')).toMatchObject({ number: 2, of: 2, next: null });
});

test('a repeated lesson continues from the step that matches the open run', () => {
  const lesson = SAMPLE.scenario;
  const at = (change: Partial<RunSpec>) => {
    current.setState({ run: sampleRun(change) });
    const { number, next } = stepAfter(lesson)!;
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
  const again = 'Put versus update';
  expect(at({ variant: 'a-put-b-update', seed })).toEqual([1, again]);
  expect(at({ seed })).toEqual([2, again]);
  expect(at({ seed: 2 })).toEqual([3, again]);
  expect(at({ seed: 2, parameters: { think: 80 } })).toEqual([4, 'The last seat']);
});

test('a lesson has no position outside the course, or after leaving it', () => {
  expect(stepAfter('store/aba')).toBeNull();
  leaveCourse();
  expect(stepAfter('store/counter')).toBeNull();
});

test('a course hides parts of a run, and leaving the course restores them', () => {
  const shown = shownSample(SAMPLE, true);
  expect(shown.question?.next).toBeTruthy();
  const { scenario: lesson } = SAMPLE;
  expect(asInCourse(shown)).toBe(shown);
  enterCourse({ ...PACK, steps: [{ lesson, hide: ['text'] }] });
  const told = JSON.stringify([asInCourse(shown).beats, asInCourse(shown).lesson.text]);
  for (const text of [...shown.lesson.text, ...shown.beats.map((beat) => beat.text)]) {
    expect(told).not.toContain(text);
  }
  expect(asInCourse(shown).verdicts).toBe(shown.verdicts);
  expect(asInCourse(shown)).toMatchObject({ lesson: { challenge: '' }, question: { next: null } });
  enterCourse({ ...PACK, steps: [{ lesson, hide: ['verdicts'] }] });
  expect(asInCourse(shown)).toMatchObject({ verdicts: [], lesson: { claims: [] } });
  expect(asInCourse(shown).lesson.text).toBe(shown.lesson.text);
  const outcomes = { parameter: 'think', claim: 'silent-conflict', title: 'How often' };
  expect(asInCourse({ ...shown, lesson: { ...shown.lesson, outcomes } }).lesson.outcomes).toBe(
    undefined,
  );
  leaveCourse();
  expect(asInCourse(shown)).toBe(shown);
});
