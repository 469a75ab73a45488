/** Selected choice, before it is submitted as the answer. */
import { createStore } from 'zustand/vanilla';
import { beginStory } from '../session/story-steps.ts';
import type { Confidence } from '../../sim-core/teaching/answer.ts';
import { prefersReducedMotion } from '../page/motion.ts';
import { current } from '../session/current.ts';
import { openInLab, predict } from '../session/asking.ts';

export interface ChoiceState {
  readonly choice: number | null;
}

export const chosen = createStore<ChoiceState>(() => ({ choice: null }));

export function choose(choice: number): void {
  const { asking } = current.getState();
  if (asking && !asking.given && asking.question.choices[choice]) chosen.setState({ choice });
}

/** Submits the answer and resumes the run. The choice is null after a show of hands. */
export function submitAnswer(sure: Confidence): void {
  predict({ choice: chosen.getState().choice, sure }, prefersReducedMotion());
}

/** Opens the lesson's story at its first step. */
export function openStory(): void {
  openInLab();
  beginStory();
}

// Clear the selection when the question changes.
current.subscribe((now, before) => {
  if (now.asking?.question !== before.asking?.question) chosen.setState({ choice: null });
});
