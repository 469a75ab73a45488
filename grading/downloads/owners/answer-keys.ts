/** The question that an answer belongs to, and the comparison of two submissions' answers. */
import { canonical } from '../../../sim-core/base/json.ts';
import type { AnswerOrigin, StudentAnswer } from '../../../sim-core/teaching/answer.ts';
import type { StudentAnswers } from '../../../sim-core/teaching/submission.ts';

export function getQuestionId(answer: StudentAnswer): string {
  if ('lesson' in answer) return answer.lesson;
  if ('protocol' in answer) return answer.protocol;
  if ('assignment' in answer) return answer.assignment;
  if ('sketch' in answer) return answer.sketch;
  return 'challenge' in answer ? answer.challenge : answer.question;
}

/** Equal for answers that replace each other. A course may ask about several runs of a lesson. */
export function toAnswerKey(answer: StudentAnswer): string {
  if ('sketch' in answer) return `${answer.sketch} ${answer.number}`;
  const origin: AnswerOrigin = 'lesson' in answer || 'challenge' in answer ? answer : {};
  const { course = null, stepId = null, isPractice = false } = origin;
  const question = { id: getQuestionId(answer), course, stepId, isPractice };
  if (!('seed' in answer) || stepId !== null) return canonical(question);
  const { variant, seed, parameters } = answer;
  return canonical({ ...question, variant, seed, parameters });
}

/** Any two pieces of code are equal here, because `chooseCode` compares them. */
export function isSameAnswer(a: StudentAnswer, b: StudentAnswer): boolean {
  const write = (answer: StudentAnswer) => JSON.stringify({ ...answer, flag: undefined });
  return 'assignment' in a || write(a) === write(b);
}

export function haveCommonQuestion(a: StudentAnswers, b: StudentAnswers): boolean {
  const keys = new Set(a.answers.map(toAnswerKey));
  return b.answers.some((answer) => keys.has(toAnswerKey(answer)));
}

export function haveDifferentAnswers(a: StudentAnswers, b: StudentAnswers): boolean {
  const answers = new Map(a.answers.map((answer) => [toAnswerKey(answer), answer]));
  return b.answers.some((one) => !isSameAnswer(answers.get(toAnswerKey(one)) ?? one, one));
}
