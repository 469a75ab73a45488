/** Selected choices, and their submission as the user's answer. */
import {
  getConfidence,
  listPicked,
  toConfidenceFields,
} from '../../../sim-core/teaching/answer.ts';
import type {
  Confidence,
  Flagged,
  LessonAnswer,
  ProtocolAnswer,
} from '../../../sim-core/teaching/answer.ts';
import { toLessonAnswer } from '../../../sim-core/teaching/find-choice.ts';
import { listOffered } from '../../../sim-core/teaching/choices.ts';
import type { RunSpec } from '../../../sim-core/spec/spec.ts';
import type { GivenChoice, QuestionState } from '../../model/run/question-state.ts';
import { current } from '../../session/current.ts';
import { findPrediction, notePrediction } from '../../session/answers/give-answers.ts';
import { notebook } from '../../session/answers/notebook.ts';
import { noteRateGuess, type LessonRun } from '../../session/answers/give-answers.ts';
import { presenting } from '../../session/presenting.ts';
import { isPreviewOf } from '../../session/protocol/preview.ts';
import { createStore } from '../../ui/page/state.ts';
import { showAnswer } from './stages.ts';
import { course } from '../../session/course.ts';
import { findAskingStop, findStopAnswer, getOrigin } from '../../session/course-answers.ts';
import { flagIfShown, getRunTopic } from '../../session/answers/shown-answers.ts';
import { withholdsAnswer } from '../../session/courses/withholding.ts';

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
  if (picked.length === 0) return skipQuestion(asking);
  const given = { picked, sure };
  const answer = toAnswer(asking, given);
  notebook.sync();
  const first = findFirstChoice(asking);
  if (answer && !first) notePrediction({ ...answer, ...findFlag(asking.whole.spec) });
  showAnswer({ ...asking, given: first ? { ...given, firstPicked: first.picked } : given });
}

/** Shows the answer without a prediction, unless a course withholds it. */
export function skipQuestion(asking: QuestionState): void {
  if (!withholdsAnswer(asking.whole.spec)) showAnswer(asking);
}

/** Returns the stored answer that counts for the question, or null. */
export function findFirstChoice({ whole, question }: QuestionState): ChoiceState | null {
  const { answers } = notebook.getState();
  const run = toLessonRun(whole.spec);
  const stop = findAskingStop(whole.spec);
  const stored = run && (stop ? findStopAnswer(stop, answers) : findPrediction(answers, run));
  if (!stored) return null;
  const choices = question.choices.map(({ text }) => text);
  const found = 'lesson' in stored ? stored : toLessonAnswer(stored, { choices });
  return { picked: found ? listPicked(found) : [], sure: getConfidence(stored) };
}

/** Records the user's guess of how many of 100 runs have this outcome. */
export function guessRate(often: number): void {
  const { asking } = current.getState();
  const answer = asking?.given && toAnswer(asking, asking.given);
  if (answer) noteRateGuess(answer, often);
}

/**
 * An answer to a lesson with code is stored under the name of its course's step. Returns null if
 * there is no such step, or in a preview.
 */
function toLessonRun(spec: RunSpec): LessonRun | null {
  const { scenario: lesson, code, variant, seed, parameters } = spec;
  const stop = findAskingStop(spec);
  if (code === undefined) return { lesson, variant, seed, parameters, ...getOrigin(stop) };
  const protocol = isPreviewOf(code) ? undefined : stop?.name;
  return protocol === undefined ? null : { protocol, variant, seed, parameters };
}

export function findFlag(spec: RunSpec): Flagged {
  const { open } = course.getState();
  const stop = findAskingStop(spec);
  return open && stop ? flagIfShown(getRunTopic(spec), { course: open.id, stop: stop.href }) : {};
}

function toAnswer(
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

/** A question opens with the user's own answer, except in front of an audience. */
function resetChoice(): void {
  const { asking, embed } = current.getState();
  const isProjected = presenting.getState().on && !embed;
  chosen.setState((asking && !isProjected && findFirstChoice(asking)) || NOTHING_CHOSEN);
}

current.subscribe((now, before) => {
  if (now.asking?.question !== before.asking?.question) resetChoice();
});
presenting.subscribe((now, before) => {
  const { asking } = current.getState();
  if (now.on !== before.on && asking && findFirstChoice(asking)) resetChoice();
});
// This module may load after the first question.
resetChoice();
