/** A built-in course's step for a lesson that has a teaching note. */
import type { LessonStep } from '../../sim-core/teaching/pack.ts';
import { getStepId } from '../../sim-core/teaching/step-id.ts';
import { NOTES } from './semester-notes.ts';

/** The steps that have changed their variant since their release. */
const VARIANTS: Readonly<Record<string, string>> = { 'raft/figure-8': 'paper' };

/** A step with a new variant keeps its released id, by which stored answers refer to it. */
export function createLessonStep(lesson: string): LessonStep {
  const variant = VARIANTS[lesson];
  const text = NOTES[lesson] ?? '';
  return { lesson, ...(variant && { id: getStepId({ lesson }), variant }), text };
}
