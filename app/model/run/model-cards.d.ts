/** The models' cards as plain data, without the modules that compute them (`scripts/build/`). */
declare module '*/model-cards.ts?data' {
  export const MODEL_CARDS: readonly import('../../../sim-core/lesson/lesson.ts').LessonCard[];
}

declare module '*/live-cards.ts?data' {
  export const LIVE_CARDS: readonly import('../../../sim-core/lesson/lesson.ts').LessonCard[];
}
