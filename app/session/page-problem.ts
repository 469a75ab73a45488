/** The error for a URL that opens no run, with links that let the user continue. */
import { CARDS } from '../../scenarios/cards.ts';
import { nearest } from '../../sim-core/base/text/nearest.ts';
import type { LessonCard } from '../../sim-core/lesson/lesson.ts';
import { findLesson } from '../../sim-core/lesson/resolve.ts';
import type { PageProblem } from './current.ts';
import { PAGES } from './routes.ts';

export function toPageProblem(sentence: string, hash: string): PageProblem {
  const lesson = nearestLesson(hash);
  const gallery = { title: 'See all lessons', href: '#/' };
  const [, name = ''] = /^#?\/?([\w-]+)\/?(?:\?|$)/.exec(hash) ?? [];
  const page = nearest(name, [...CARDS.map(({ id }) => id.replace(/\/.*/, '')), ...PAGES]);
  if (page && PAGES.includes(page)) {
    const links = [{ title: `Open #/${page}`, href: `#/${page}` }, gallery];
    return { sentence: `Lightcone has no page “${name}”.`, links };
  }
  const manual = 'reference/run-format';
  if (!lesson) return { sentence, links: [gallery], manual };
  const nearby = { title: `Open “${lesson.title}”`, href: `#/${lesson.id}` };
  return { sentence, links: [nearby, gallery], manual };
}

/** Returns the lesson whose id is closest to an invalid URL. */
function nearestLesson(hash: string): LessonCard | null {
  const typed = /^#?\/?([^?]{0,100})/.exec(hash)?.[1] ?? '';
  const id = nearest(
    typed,
    CARDS.map((lesson) => lesson.id),
  );
  const found = id === null ? null : findLesson(id, CARDS);
  return found?.ok ? found.value : null;
}
