/** Deprecated path, kept for outside families. Import from `../lesson/question.ts`. */
export * from '../lesson/question.ts';
export {
  type QuestionPrompt as Asked,
  type RateQuestion as HowOften,
  withQuestionParameters as askedSpec,
} from '../lesson/question.ts';
