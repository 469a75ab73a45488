/**
 * Next lesson. Finds a lesson's position in the list that the user is following: the starter
 * lessons, the open course, or else the lesson's topic.
 *
 * A lesson's own link always opens its question. In a list of lessons, the link to the first one
 * about a system opens "How it works" instead.
 */
import { CARDS, INTRODUCTIONS, STARTERS } from '../../scenarios/cards.ts';
import { findIntroduction } from '../../sim-core/lesson/introduction.ts';
import { decodeLink } from '../../sim-core/spec/decode-link.ts';
import { writeLink } from '../../sim-core/spec/link.ts';
import { startsWithQuestion } from '../../sim-core/spec/link-fields.ts';
import { PROTOCOL_ID } from '../../sim-core/spec/protocol-link.ts';
import { createTabFlag } from '../ui/page/tab-storage.ts';
import { hasSpec } from '../model/run/open-run.ts';
import { skipsQuestions } from './asking.ts';
import { course, findCoursePosition, type Course, type CoursePosition } from './course.ts';
import { current, type SessionState } from './current.ts';
import { NO_FILTER, writeGallery } from './gallery-filter.ts';
import { groupByTheme } from './themes.ts';

export interface LessonPosition extends CoursePosition {
  /** The list that `number` and `of` count. */
  readonly list: { readonly title: string; readonly href: string };
  /** "Lesson 3 of 19". A course counts steps, which include questions and challenges. */
  readonly label: string;
}

export function findLessonPosition(lesson: string): LessonPosition {
  return findStarterPosition(lesson) ?? findStepPosition(lesson) ?? findTopicPosition(lesson);
}

/** Makes "Next lesson" follow the starter lessons in this tab, until the user leaves them. */
export function followStarters(): void {
  followsStarters.set(true);
}

/** @param list lesson ids in the order that the user follows; by default each system's own */
export function linkToLesson(id: string, list: readonly string[] = ALL_LESSONS): string {
  const featured = CARDS.find((card) => card.id === id)?.featured;
  const query = featured ? `?variant=${featured}${skipsQuestions.isSet() ? '' : '&ask'}` : '';
  const href = `#/${id}${query}`;
  return isFirstOfSystem(id, list, (one) => one) ? withIntroduction(href) : href;
}

/** @param list the links of the course's steps, except its views */
export function linkToCourseStep(href: string, list = listQuestionLinks()): string {
  const getLesson = (one: string): string => one.slice('#/'.length).split('?')[0] ?? '';
  return isFirstOfSystem(href, list, getLesson) ? withIntroduction(href) : href;
}

/** The stop that follows a course's last step. */
export function linkToHandIn({ id }: Course): NonNullable<CoursePosition['next']> {
  return { title: 'Hand in', href: `#/teach?course=${id}&hand-in`, kind: 'end' };
}

function listQuestionLinks(): readonly string[] {
  return course.getState().open?.stops.flatMap(({ kind, href }) => (kind ? [] : [href])) ?? [];
}

function findStarterPosition(lesson: string): LessonPosition | null {
  if (!followsStarters.isSet() || !STARTERS.includes(lesson)) return null;
  const list = { title: 'Start here', href: '#/' };
  const position = locate(lesson, STARTERS, list);
  const next = linkTo(STARTERS[position.number], STARTERS) ?? position.next;
  return { ...position, next };
}

function findStepPosition(lesson: string): LessonPosition | null {
  const { open } = course.getState();
  const position = findCoursePosition(lesson);
  if (!open || !position) return null;
  const list = { title: open.title, href: `#/teach?course=${open.id}` };
  const next = position.next
    ? { ...position.next, href: linkToCourseStep(position.next.href) }
    : linkToHandIn(open);
  return { ...position, next, list, label: `Step ${position.number} of ${position.of}` };
}

function findTopicPosition(lesson: string): LessonPosition {
  const topic = TOPICS.find(({ lessons }) => lessons.some(({ id }) => id === lesson));
  const href = writeGallery({ ...NO_FILTER, theme: topic?.theme ?? null });
  const ids = topic?.lessons.map(({ id }) => id) ?? [];
  return locate(lesson, ids, { title: topic?.title ?? 'All lessons', href });
}

/** The next lesson is the gallery's, so a topic's last lesson leads to the next topic's first. */
function locate(
  lesson: string,
  ids: readonly string[],
  list: LessonPosition['list'],
): LessonPosition {
  const number = ids.indexOf(lesson) + 1;
  const following = GALLERY_ORDER[GALLERY_ORDER.indexOf(lesson) + 1];
  const next = lesson === PROTOCOL_ID ? null : linkTo(following);
  return {
    number,
    of: ids.length,
    next,
    text: '',
    list,
    label: number > 0 ? `Lesson ${number} of ${ids.length}` : '',
  };
}

function linkTo(lesson: string | undefined, list?: readonly string[]): CoursePosition['next'] {
  const card = CARDS.find(({ id }) => id === lesson);
  return card ? { title: card.title, href: linkToLesson(card.id, list) } : null;
}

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
  const { ask: _, ...view } = link.value.view;
  if (view.stage !== undefined) return href;
  return writeLink({ ...link.value, view: { ...view, stage: 'intro', step: 1 } });
}

const ALL_LESSONS = CARDS.map(({ id }) => id);
const TOPICS = groupByTheme(CARDS);
const GALLERY_ORDER = TOPICS.flatMap(({ lessons }) => lessons.map(({ id }) => id));

const followsStarters = createTabFlag('lightcone.starters');

current.subscribe((now, before) => {
  if (hasLeftStarters(now, before)) followsStarters.set(false);
});

/** True if the user has just opened the gallery, a course or a lesson that is not a starter. */
function hasLeftStarters({ place, run, asking }: SessionState, before: SessionState): boolean {
  if (place === 'gallery' || place === 'teach') return place !== before.place;
  // “How it works” is a run of another lesson.
  if (asking) return asking !== before.asking && !STARTERS.includes(asking.whole.lesson.id);
  return run !== before.run && run !== null && hasSpec(run) && !STARTERS.includes(run.lesson.id);
}
