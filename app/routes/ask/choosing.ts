/** Selected choices, and their submission as the user's answer. */
import { listPicked, toConfidenceFields } from '../../../sim-core/teaching/answer.ts';
import type {
  Confidence,
  LessonAnswer,
  ProtocolAnswer,
} from '../../../sim-core/teaching/answer.ts';
import { listOffered } from '../../../sim-core/teaching/choices.ts';
import type { RunSpec } from '../../../sim-core/spec/spec.ts';
import type { GivenChoice, QuestionState } from '../../model/run/question-state.ts';
import { current } from '../../session/current.ts';
import { notePrediction, noteRateGuess, type LessonRun } from '../../session/notebook.ts';
import { isPreviewOf } from '../../session/protocol/preview.ts';
import { createStore } from '../../ui/page/state.ts';
import { showAnswer } from './stages.ts';
import { findAnswerName } from '../../session/course-answers.ts';

export interface ChoiceState {
  /** Indices of the selected choices. A prediction has at most one. */
  readonly picked: readonly number[];
  /** Null if the user has not said. */
  readonly sure: Confidence | null;
}

const NOTHING_CHOSEN: ChoiceState = { picked: [], sure: null };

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
  const given = { picked, sure };
  const answer = toLessonAnswer(asking, given);
  const earlier = answer && notePrediction(answer);
  showAnswer({
    ...asking,
    given: earlier ? { ...given, firstPicked: listPicked(earlier) } : given,
  });
}

/** Records the user's guess of how many of 100 runs have this outcome. */
export function guessRate(often: number): void {
  const { asking } = current.getState();
  const answer = asking?.given && toLessonAnswer(asking, asking.given);
  if (answer) noteRateGuess(answer, often);
}

/**
 * An answer to a lesson with code is stored under the name of its course's step. Returns null if
 * there is no such step, or in a preview.
 */
export function toLessonRun(spec: RunSpec): LessonRun | null {
  const { scenario: lesson, code, variant, seed, parameters } = spec;
  if (code === undefined) return { lesson, variant, seed, parameters };
  const protocol = isPreviewOf(code) ? null : findAnswerName(spec);
  return protocol === null ? null : { protocol, variant, seed, parameters };
}

function toLessonAnswer(
  { whole, question }: QuestionState,
  given: GivenChoice,
): LessonAnswer | ProtocolAnswer | null {
  const run = toLessonRun(whole.spec);
  if (!run) return null;
  const possible = given.picked.toSorted((a, b) => a - b);
  const choices = question.possibilities ? { possible } : { choice: possible[0]! };
  const answer = { ...run, ...choices, ...toConfidenceFields(given.sure) };
  if ('lesson' in answer) return answer;
  const offered = listOffered({ choices: question.choices.map(({ text }) => text) });
  return {
    ...answer,
    texts: possible.map((index) => question.choices[index]?.text ?? ''),
    offered,
  };
}

// Clear the selection when the question changes.
current.subscribe((now, before) => {
  if (now.asking?.question !== before.asking?.question) chosen.setState(NOTHING_CHOSEN);
});
