/** A lesson's position among the starter lessons, in a course and in its topic. */
import { beforeEach, expect, test } from 'vitest';
import { CARDS, STARTERS } from '../../../scenarios/cards.ts';
import { sampleRun } from '../../testing/sample-run.ts';
import { leaveCourse } from '../../session/course.ts';
import { enterCourse } from '../../session/courses/enter-course.ts';
import { current } from '../../session/current.ts';
import { findLessonPosition, followStarters } from '../../session/next-lesson.ts';
import { groupByTheme } from '../../session/themes.ts';

beforeEach(() => {
  leaveCourse();
  current.setState({ place: 'gallery', run: null });
  current.setState({ place: 'lab' });
});

test('lessons are counted within their topic, and topics follow each other', () => {
  const topics = groupByTheme(CARDS);
  const expected = topics.flatMap(({ title, lessons }) =>
    lessons.map(({ id }, index) => `${id}: ${title}, Lesson ${index + 1} of ${lessons.length}`),
  );
  expect(walk(topics[0]!.lessons[0]!.id, CARDS.length + 1)).toEqual(expected);
});

test('the starter lessons follow each other, and the last leads into its topic', () => {
  followStarters();
  const visited = walk('store/counter', 7);
  expect(visited.slice(0, 6)).toEqual(
    STARTERS.map((id, index) => `${id}: Start here, Lesson ${index + 1} of 6`),
  );
  expect(visited[6]).toContain(': Consensus, ');
});

test.each([
  ['the gallery', () => current.setState({ place: 'gallery' })],
  ['a course', () => current.setState({ place: 'teach' })],
  ['another lesson', () => current.setState({ run: sampleRun({}) })],
])('opening %s ends the starter path', (_, leave) => {
  followStarters();
  leave();
  expect(findLessonPosition('store/counter').list.href).toBe('#/?theme=conflicts');
});

test('a course counts the steps that its page counts', () => {
  const available = [{ question: 'who', ask: 'Who knew?' }, { lesson: 'store/counter' }];
  const steps = [{ heading: 'First' }, { challenge: 'make/not-built-yet' }, ...available];
  enterCourse({ id: 'mine', title: 'Mine', steps }, available);
  expect(findLessonPosition('store/counter')).toMatchObject({
    label: 'Step 2 of 2',
    list: { title: 'Mine', href: '#/teach?course=mine' },
  });
});

/** Follows "Next lesson" for at most `limit` lessons, and describes each one's position. */
function walk(id: string, limit: number): readonly string[] {
  const { list, label, next } = findLessonPosition(id);
  const rest = next && limit > 1 ? walk(next.href.replaceAll(/^#\/|\?.*/g, ''), limit - 1) : [];
  return [`${id}: ${list.title}, ${label}`, ...rest];
}
