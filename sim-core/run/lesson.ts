/** Deprecated path, kept for third-party code. Import from `../lesson/lesson.ts`. */
export * from '../lesson/lesson.ts';
export {
  type DiagramOptions as LessonPicture,
  type ThemeInfo as ThemeWords,
  toLessonCard as cardOf,
  describeChoices as choiceWords,
  toParameterCard as parameterCard,
  formatSetting as settingWords,
} from '../lesson/lesson.ts';
