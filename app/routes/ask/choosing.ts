/** Selected choices, and their submission as the user's answer. */
import { listPicked } from '../../../sim-core/teaching/answer.ts';
import type { Confidence, LessonAnswer } from '../../../sim-core/teaching/answer.ts';
import type { GivenChoice, QuestionState } from '../../model/run/question-state.ts';
import { current } from '../../session/current.ts';
import { notePrediction, noteRateGuess } from '../../session/notebook.ts';
import { createStore } from '../../ui/page/state.ts';
import { showAnswer } from './stages.ts';

export interface ChoiceState {
  /** Indices of the selected choices. A prediction has at most one. */
  readonly picked: readonly number[];
  /** Null if the user has not said. */
  readonly sure: Confidence | null;
}

const NOTHING_CHOSEN: ChoiceState = { picked: [], sure: null };

/** Every stored answer has a confidence. The middle level says the least. */
const USUAL_CONFIDENCE: Confidence = 'think so';

export const chosen = createStore<ChoiceState>(() => NOTHING_CHOSEN);

/** Selects the choice at a position on the screen, or toggles it if several are allowed. */
export function chooseAt({ question }: QuestionState, position: number): void {
  const choice = question.order[position];
  if (choice === undefined) return;
  const { picked } = chosen.getState();
  const others = picked.filter((one) => one !== choice);
  const toggled = picked.includes(choice) ? others : [...others, choice];
  chosen.setState({ picked: question.possibilities ? toggled : [choice] });
}

export function toggleConfidence(level: Confidence): void {
  chosen.setState(({ sure }) => ({ sure: sure === level ? null : level }));
}

/** Records the selected choices and shows the answer. A show of hands selects and records none. */
export function submitAnswer(asking: QuestionState): void {
  const { picked, sure } = chosen.getState();
  if (picked.length === 0) return showAnswer(asking);
  const given = { picked, sure: sure ?? USUAL_CONFIDENCE };
  const earlier = notePrediction(toLessonAnswer(asking, given));
  showAnswer({
    ...asking,
    given: earlier ? { ...given, firstPicked: listPicked(earlier) } : given,
  });
}

/** Records the user's guess of how many of 100 runs have this outcome. */
export function guessRate(often: number): void {
  const { asking } = current.getState();
  if (asking?.given) noteRateGuess(toLessonAnswer(asking, asking.given), often);
}

function toLessonAnswer({ whole, question }: QuestionState, given: GivenChoice): LessonAnswer {
  const { scenario: lesson, variant, seed, parameters } = whole.spec;
  const possible = given.picked.toSorted((a, b) => a - b);
  const choices = question.possibilities ? { possible } : { choice: possible[0]! };
  return { lesson, variant, seed, parameters, ...choices, sure: given.sure };
}

// Clear the selection when the question changes.
current.subscribe((now, before) => {
  if (now.asking?.question !== before.asking?.question) chosen.setState(NOTHING_CHOSEN);
});
