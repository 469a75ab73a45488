/** Deprecated path, kept for third-party code. Import from `../lesson/question.ts`. */
export * from '../lesson/question.ts';
export {
  type QuestionPrompt as Asked,
  type RateQuestion as HowOften,
  withQuestionParameters as askedSpec,
} from '../lesson/question.ts';
