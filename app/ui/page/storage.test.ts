/**
 * Tests `StoredValue` when several tabs are open, storage is full or blocked, or the stored text is
 * unreadable.
 */
import { afterEach, beforeEach, expect, test, vi } from 'vitest';
import { installStorage, type FakeStorage } from '../../testing/fake-storage.ts';
import { StoredValue } from './storage.ts';
import { mergeLists } from './merge-lists.ts';

type Tab = StoredValue<readonly string[]>;

let storage: FakeStorage;

beforeEach(() => {
  storage = installStorage();
});

afterEach(() => vi.unstubAllGlobals());

function openTab(): Tab {
  return new StoredValue<readonly string[]>({
    key: 'list',
    empty: () => [],
    parse: (text) => JSON.parse(text) as string[],
    serialise: (list) => JSON.stringify(list),
    merge: (base, mine, theirs) => {
      return mergeLists(base, mine, theirs, { keyOf: (item) => item, resolve: (_, item) => item });
    },
  });
}

function add(tab: Tab, item: string): void {
  tab.update((list) => [...list, item]);
}

test('a tab keeps another tab’s additions and deletions', () => {
  const [first, second] = [openTab(), openTab()];
  add(first, 'a');
  add(second, 'b');
  first.update((list) => list.filter((item) => item !== 'a'));
  add(second, 'c');
  expect(storage.getItem('list')).toBe('["b","c"]');
});

test('opening a tab, or an update that changes nothing, writes nothing', () => {
  storage.setItem('list', '[ "a" ]');
  openTab().update((list) => [...list]);
  expect([...storage.items]).toEqual([['list', '[ "a" ]']]);
});

test('the later of two simultaneous writes is merged with the one that it replaced', () => {
  const tab = openTab();
  add(tab, 'b');
  tab.follow({ oldValue: null, newValue: '["a"]' });
  expect(storage.getItem('list')).toBe('["a","b"]');
});

test('a later deletion by another tab is not taken for a simultaneous write', () => {
  const tab = openTab();
  add(tab, 'a');
  storage.setItem('list', '[]');
  tab.follow({ oldValue: '["a"]', newValue: '[]' });
  expect(tab.getState()).toEqual([]);
});

test('changes stay in memory while storage is full, and are merged when there is room', () => {
  storage.setItem('list', '["old"]');
  const tab = openTab();
  storage.isFull = true;
  add(tab, 'a');
  expect(tab.getState()).toEqual(['old', 'a']);
  expect(tab.status.getState().problem).toBe('full');
  storage.isFull = false;
  storage.setItem('list', '["b"]');
  tab.sync();
  expect(storage.getItem('list')).toBe('["b","a"]');
  expect(tab.status.getState().problem).toBeNull();
});

test('clearing a full storage loses nothing that the tab has', () => {
  const tab = openTab();
  add(tab, 'a');
  storage.isFull = true;
  add(tab, 'b');
  storage = installStorage();
  tab.sync();
  expect(storage.getItem('list')).toBe('["a","b"]');
});

const fail = () => {
  throw new DOMException('Denied.', 'SecurityError');
};

test.each([
  ['is null', null],
  ['cannot be read', { getItem: fail, setItem: fail }],
  ['cannot be written', { getItem: () => null, setItem: fail }],
  ['discards writes', { getItem: () => null, setItem: () => undefined }],
])('storage that %s is reported as blocked, until it works again', (_, blocked) => {
  storage.setItem('list', '["old"]');
  vi.stubGlobal('localStorage', blocked);
  const tab = openTab();
  add(tab, 'a');
  expect(tab.status.getState().problem).toBe('blocked');
  vi.stubGlobal('localStorage', storage);
  tab.sync();
  expect(storage.getItem('list')).toBe('["old","a"]');
});

test('unreadable text is reported, and backed up before it is overwritten', () => {
  for (const text of ['["cut', '<other>']) {
    storage.setItem('list', text);
    const tab = openTab();
    expect(tab.status.getState().unreadable).toBe(text);
    expect(storage.getItem('list')).toBe(text);
    add(tab, 'a');
  }
  expect(Object.fromEntries(storage.items)).toEqual({
    list: '["a"]',
    'list.unreadable.1': '["cut',
    'list.unreadable.2': '<other>',
  });
});
