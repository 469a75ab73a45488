/** Deprecated path, kept for third-party code. Import from `../lesson/stored-search.ts`. */
export * from '../lesson/stored-search.ts';
export { type SearchesByLesson as SearchedLessons } from '../lesson/stored-search.ts';
