/** Tests of the course in which a new tab opens a step's link. */
import { afterEach, beforeEach, expect, test, vi } from 'vitest';
import { decodeLink } from '../../../sim-core/spec/decode-link.ts';
import { installStorage } from '../../testing/fake-storage.ts';
import { resetState } from '../../ui/page/state.ts';
import { createTabValue } from '../../ui/page/tab-storage.ts';
import { course, leaveCourse, shareCourse } from '../course.ts';
import { enterCourse, resumeCourse } from './enter-course.ts';
import { packFiles, storePack } from './packs.ts';

const CHALLENGE = 'predict/one-more-server';
const FIRST = {
  id: 'first',
  title: 'First',
  steps: [{ lesson: 'store/counter' }, { lesson: 'store/aba' }, { challenge: CHALLENGE }],
};
const LAST = { id: 'last', title: 'Last', steps: [{ lesson: 'store/aba' }] };

beforeEach(() => {
  installStorage(packFiles);
  const tab = new Map();
  vi.stubGlobal('sessionStorage', {
    getItem: (key) => tab.get(key) ?? null,
    setItem: (key, value) => tab.set(key, value),
    removeItem: (key) => tab.delete(key),
  });
  for (const pack of [FIRST, LAST]) storePack(pack);
  enterCourse(FIRST);
});

afterEach(() => {
  resetState();
  vi.unstubAllGlobals();
});

function openNewTab() {
  enterCourse(LAST);
  createTabValue('lightcone.tab-course').set(null);
}

function follow(link) {
  resumeCourse(decodeLink(link).value);
  return course.getState().open.id;
}

test.each([
  ['#/store/counter?ask', 'first'],
  [`#/store/lost-reply?challenge=${CHALLENGE}`, 'first'],
  ['#/store/counter?show', 'last'],
  ['#/store/aba?ask', 'last'],
  ['#/store/lost-reply?ask', 'last'],
])('a new tab opens %s in the course “%s”', (link, id) => {
  openNewTab();
  expect(follow(link)).toBe(id);
});

test('a tab that the user has worked in stays in its course', () => {
  openNewTab();
  shareCourse();
  expect(follow('#/store/counter?ask')).toBe('last');
});

test('a course that the user has left stays left', () => {
  leaveCourse();
  openNewTab();
  expect(follow('#/store/counter?ask')).toBe('last');
});
