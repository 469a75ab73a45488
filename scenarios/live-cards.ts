/** The live clusters' cards. Vite inlines this list as data, so the page loads no state machine. */
import { toLessonCard, type LessonCard } from '../sim-core/lesson/lesson.ts';
import { SCENARIOS } from './live-scenarios.ts';

export const LIVE_CARDS: readonly LessonCard[] = SCENARIOS.map(({ lesson }) =>
  toLessonCard(lesson),
);
