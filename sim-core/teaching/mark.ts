/**
 * Marking of answers. Each answer is checked by replaying its run, so a submission cannot claim to
 * be correct. A class answers questions about the same few runs, so the runs are cached.
 */
import { canonical } from '../base/json.ts';
import { quoted } from '../base/text/quoted.ts';
import { ok, err, type Result } from '../base/result.ts';
import { findQuestion } from '../explore/seeds/outcome-rates.ts';
import { writeLink } from '../spec/link.ts';
import { isCorrectAnswer, listCorrectChoices, type PosedQuestion } from '../lesson/question.ts';
import { asPrediction } from '../run/display/pose-question.ts';
import { resolveSpec } from '../lesson/resolve.ts';
import type { Scenario } from '../lesson/scenario.ts';
import type { RunSpec } from '../spec/spec.ts';
import {
  listPicked,
  type ChallengeAnswer,
  type LessonAnswer,
  type CustomAnswer,
  type ProtocolAnswer,
} from './answer.ts';
import type { ChallengeCard, AttemptResult } from './challenge.ts';
import { findPickedChoice, toLessonAnswer } from './find-choice.ts';
import { writeChallengeLink, type CustomQuestion, type Solution } from './pack.ts';

export interface MarkedAnswer {
  /** `unread` means that a person has to mark the answer. */
  readonly mark: 'right' | 'wrong' | 'unread';
  readonly ask: string;
  /** The student's answer as text. */
  readonly said: string;
  /** The correct answer, or '' if it is unknown. */
  readonly right: string;
  /** Groups equivalent wrong answers. */
  readonly key: string;
  /** URL fragment of a run that shows the answer. */
  readonly link: string | null;
  /** Why a person has to mark an answer that is not free text. */
  readonly reason?: string;
  /** Present for a tick-all question: the right choices left out, and the wrong ones ticked. */
  readonly slips?: { readonly missed: readonly string[]; readonly extra: readonly string[] };
}

type LessonMarker = (
  scenario: Scenario,
  answer: LessonAnswer | ProtocolAnswer,
  choiceIds?: readonly string[],
) => Result<MarkedAnswer>;

export function createLessonMarker(): LessonMarker {
  const posed = new Map<string, PosedQuestion | null>();
  const getQuestion = (scenario: Scenario, spec: RunSpec): PosedQuestion | null => {
    const key = canonical({ ...spec, parameters: spec.parameters, interventions: [] });
    const known = posed.get(key);
    if (known !== undefined) return known;
    const question = findQuestion(scenario, spec);
    posed.set(key, question);
    return question;
  };
  return (scenario, given, ids) => {
    const { variant, seed, parameters } = given;
    const requested = {
      scenario: scenario.lesson.id,
      variant,
      seed,
      parameters,
      interventions: [],
    };
    const spec = resolveSpec(requested, scenario.lesson);
    if (!spec.ok) return spec;
    const question = getQuestion(scenario, spec.value);
    if (!question) return err(NO_QUESTION);
    const choices = question.choices.map(({ text }) => text);
    const answer = 'lesson' in given ? given : toLessonAnswer(given, { choices, ids });
    if (!answer) {
      const said = 'texts' in given ? given.texts.join('; ') : '';
      return ok({ ask: question.text, right: '', link: null, ...leaveToPerson(said) });
    }
    const marked = markChoices(question, answer);
    if (!marked) return err(NO_QUESTION);
    const mark = wasCorrect(scenario, question, answer) ? 'right' : marked.mark;
    return ok({ ...marked, mark, link: writeLink({ spec: spec.value, view: {} }) });
  };
}

const NO_QUESTION = 'This answer matches no question in this version of Lightcone.';

function leaveToPerson(said: string): Pick<MarkedAnswer, 'mark' | 'said' | 'key' | 'reason'> {
  const reason = `The student chose ${quoted(said)}, and the choices have changed since.`;
  return { mark: 'unread', said, key: said, reason };
}

/** True if a release marked the answer as right. An answer does not record its release. */
function wasCorrect({ question }: Scenario, posed: PosedQuestion, answer: LessonAnswer): boolean {
  const key = question?.releasedKeys?.[answer.variant];
  if (!key || !posed.possibilities) return false;
  const changed = key.seeds?.findIndex((seeds) => seeds.includes(answer.seed)) ?? -1;
  const outcome = changed < 0 ? posed.answer.right : changed;
  if ('choice' in answer) return answer.choice === outcome;
  const correct = new Set([...(key.possible ?? listCorrectChoices(posed)), outcome]);
  const picked = new Set(answer.possible);
  return picked.size === correct.size && answer.possible.every((choice) => correct.has(choice));
}

/** Returns null if the answer does not fit the question. */
function markChoices(
  posed: PosedQuestion,
  answer: LessonAnswer,
): Omit<MarkedAnswer, 'link'> | null {
  const isPrediction = 'choice' in answer;
  // A prediction is about its own run, even if the page now asks what can happen.
  const question = isPrediction ? asPrediction(posed) : posed;
  const picked = [...new Set(listPicked(answer))].toSorted((a, b) => a - b);
  const { choices, possibilities } = question;
  if (picked.some((choice) => !choices[choice]) || !(isPrediction || possibilities)) return null;
  const correct = listCorrectChoices(question);
  const listTexts = (indices: readonly number[], except: readonly number[] = []) =>
    indices.filter((i) => !except.includes(i)).flatMap((i) => choices[i]?.text ?? []);
  const slips = { missed: listTexts(correct, picked), extra: listTexts(picked, correct) };
  return {
    mark: isCorrectAnswer(question, picked) ? 'right' : 'wrong',
    ask: question.text,
    said: listTexts(picked).join('; '),
    right: listTexts(correct).join('; '),
    key: isPrediction ? String(picked) : `possible ${picked}`,
    ...(!isPrediction && { slips }),
  };
}

/** Converts the grade of a challenge attempt into a mark. */
export function markAttempt(
  { id, ask }: ChallengeCard,
  attempt: ChallengeAnswer,
  { solved, sentence, hint }: AttemptResult,
): MarkedAnswer {
  const written = 'link' in attempt ? attempt.link.replace(/^[^#]*/, '') : '';
  return {
    mark: solved ? 'right' : 'wrong',
    ask,
    said: sentence,
    right: '',
    // Attempts that get the same hint share a misunderstanding.
    key: hint ?? sentence,
    link: written === '' ? writeChallengeLink({ challenge: id }) : written,
  };
}

/** Marks an answer to a teacher's own question, whose choices may have been corrected since. */
export function markCustom(
  question: CustomQuestion,
  solution: Solution | undefined,
  answer: CustomAnswer,
): MarkedAnswer {
  const { ask, choices } = question;
  const { text = '' } = answer;
  const right = choices?.[solution?.choice ?? -1] ?? solution?.text ?? '';
  const requested = { ask, right, link: null };
  if (!choices) return { ...requested, mark: 'unread', said: text, key: text };
  const index = findPickedChoice(question, answer);
  const said = choices[index ?? -1];
  if (said === undefined) return { ...requested, ...leaveToPerson(text) };
  if (solution?.choice === undefined) return { ...requested, mark: 'unread', said, key: said };
  return { ...requested, mark: index === solution.choice ? 'right' : 'wrong', said, key: said };
}
