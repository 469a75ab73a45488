/** Selected choices, before they are submitted as the answer. */
import { beginStory } from '../../session/story-steps.ts';
import type { Confidence } from '../../../sim-core/teaching/answer.ts';
import { prefersReducedMotion } from '../../ui/page/motion.ts';
import { current } from '../../session/current.ts';
import { openInLab, predict } from '../../session/asking.ts';
import { createStore } from '../../ui/page/state.ts';

export interface ChoiceState {
  /** Indices of the selected choices. A prediction has at most one. */
  readonly picked: readonly number[];
}

export const chosen = createStore<ChoiceState>(() => ({ picked: [] }));

/** Selects the choice at a position on the screen, or toggles it if several are allowed. */
export function chooseAt(position: number): void {
  const { asking } = current.getState();
  const choice = asking?.question.order[position];
  if (!asking || asking.given || choice === undefined) return;
  const { picked } = chosen.getState();
  const others = picked.filter((one) => one !== choice);
  const toggled = picked.includes(choice) ? others : [...others, choice];
  chosen.setState({ picked: asking.question.possibilities ? toggled : [choice] });
}

/** Submits the answer and resumes the run. No choice is selected after a show of hands. */
export function submitAnswer(sure: Confidence): void {
  predict({ picked: chosen.getState().picked, sure }, prefersReducedMotion());
}

/** Opens the lesson's story at its first step. */
export function openStory(): void {
  openInLab();
  beginStory();
}

// Clear the selection when the question changes.
current.subscribe((now, before) => {
  if (now.asking?.question !== before.asking?.question) chosen.setState({ picked: [] });
});
