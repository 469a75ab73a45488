/**
 * Links that lead a learner to a lesson. A lesson's own link always opens its question. In a list
 * of lessons, the link to the first one about a system opens "How it works" instead.
 */
import { CARDS, INTRODUCTIONS } from '../../scenarios/cards.ts';
import { findIntroduction } from '../../sim-core/lesson/introduction.ts';
import { decodeLink } from '../../sim-core/spec/decode-link.ts';
import { startsWithQuestion, writeLink } from '../../sim-core/spec/link.ts';
import { skipsQuestions } from './asking.ts';

/** @param list lesson ids in the order that the user follows; by default each system's own */
export function linkToLesson(id: string, list: readonly string[] = ALL_LESSONS): string {
  return isFirstOfSystem(id, list, (one) => one) ? withIntroduction(`#/${id}`) : `#/${id}`;
}

/** @param list the links of all the course's steps */
export function linkToCourseStep(href: string, list: readonly string[]): string {
  const getLesson = (one: string): string => one.slice('#/'.length).split('?')[0] ?? '';
  return isFirstOfSystem(href, list, getLesson) ? withIntroduction(href) : href;
}

const ALL_LESSONS = CARDS.map(({ id }) => id);

function isFirstOfSystem(
  item: string,
  list: readonly string[],
  getLesson: (item: string) => string,
): boolean {
  const getSystem = (one: string) => findIntroduction(getLesson(one), INTRODUCTIONS);
  const system = getSystem(item);
  return system !== undefined && list.find((one) => getSystem(one) === system) === item;
}

/** Leaves a link alone if it leads to no question. */
function withIntroduction(href: string): string {
  const link = decodeLink(href);
  if (!link.ok || !startsWithQuestion(link.value) || skipsQuestions.isSet()) return href;
  return writeLink({ ...link.value, view: { stage: 'intro', step: 1 } });
}
