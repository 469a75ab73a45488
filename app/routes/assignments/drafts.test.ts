/** An assignment's code with two tabs, and its earlier versions. */
import { afterEach, beforeEach, expect, test, vi } from 'vitest';
import { installStorage, type FakeStorage } from '../../testing/fake-storage.ts';
import { CodeDraft } from './drafts.ts';

let storage: FakeStorage;

beforeEach(() => {
  storage = installStorage();
});

afterEach(() => vi.unstubAllGlobals());

const openTab = () => new CodeDraft('code');
const listEarlier = () => openTab().stored.getState().earlier;

test('a tab that has missed an edit keeps the other tab’s code as an earlier version', () => {
  const first = openTab();
  const second = openTab();
  first.edit('first');
  second.edit('second');
  expect(openTab().getState()).toBe('second');
  expect(listEarlier()).toEqual([{ source: 'first', cause: 'tab' }]);
});

test('pasting over another tab’s code keeps it, and ordinary typing keeps nothing', () => {
  const first = openTab();
  for (const source of ['lock', 'lock(twice)', 'lock()']) first.edit(source);
  const second = openTab();
  for (const source of ['lock();', 'lock(', 'lock(a)']) second.edit(source);
  expect(storage.getItem('code')).toBe('lock(a)');
  second.edit('other');
  expect(listEarlier()).toEqual([{ source: 'lock()', cause: 'edit' }]);
});

test('replaced code outlasts a reload and any number of later edits', () => {
  const tab = openTab();
  tab.edit('mine');
  tab.replace('starter', 'starter', { sentence: 'Replaced.', base: null });
  expect(openTab().findReplaced()).toBe('mine');
  for (const letter of 'abcdefgh') tab.edit(letter.repeat(300));
  expect(listEarlier().map(({ source }) => source[0])).toEqual([...'gfedcm']);
  tab.deleteEarlier('mine');
  expect(listEarlier()).toHaveLength(5);
});

test.each(['', '\0x', 'a\n//\0', 'a\n//\0{"earlier":1}'])('the code %j is kept whole', (source) => {
  storage.setItem('code', source);
  expect(openTab().getState()).toBe(source);
  openTab().replace('other', 'starter', { sentence: 'Replaced.', base: null });
  openTab().update(() => source);
  expect(openTab().getState()).toBe(source);
});
