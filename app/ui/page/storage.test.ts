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
  const first = openTab();
  const second = openTab();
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

/** Runs the actions in tabs that do not see each other's writes until all have closed. */
function runAtOnce(...actions: readonly ((tab: Tab) => void)[]): void {
  const before = new Map(storage.items);
  for (const action of actions) {
    const cache = installStorage();
    for (const [key, text] of before) cache.setItem(key, text);
    action(openTab());
    for (const key of before.keys()) if (!cache.items.has(key)) storage.removeItem(key);
    for (const [key, text] of cache.items) if (before.get(key) !== text) storage.setItem(key, text);
  }
  vi.stubGlobal('localStorage', storage);
}

function remove(tab: Tab, item: string): void {
  tab.update((list) => list.filter((other) => other !== item));
}

test('simultaneous writes of tabs that have closed are merged, with their deletions', () => {
  for (const item of ['a', 'b']) add(openTab(), item);
  runAtOnce(
    (tab) => ['c', 'd'].forEach((item) => add(tab, item)),
    (tab) => remove(tab, 'a'),
    (tab) => add(tab, 'e'),
  );
  const before = new Map(storage.items);
  const tab = openTab();
  expect(tab.getState().toSorted()).toEqual(['b', 'c', 'd', 'e']);
  expect(storage.items).toEqual(before);
  remove(tab, 'c');
  expect(openTab().getState().toSorted()).toEqual(['b', 'd', 'e']);
  expect(storage.length).toBe(2);
});

test('writes whose common ancestor is forgotten lose nothing', () => {
  add(openTab(), 'old');
  const many = Array.from({ length: 50 }, (_, index) => `item ${index}`);
  runAtOnce(
    (tab) => many.forEach((item) => add(tab, item)),
    (tab) => add(tab, 'late'),
  );
  expect(openTab().getState().toSorted()).toEqual([...many, 'late', 'old'].toSorted());
});

test('a tab of an earlier release reads and edits the plain key', () => {
  const tab = openTab();
  add(tab, 'a');
  add(tab, 'b');
  expect(storage.getItem('list')).toBe('["a","b"]');
  storage.setItem('list', '["b","c"]');
  add(tab, 'd');
  expect(storage.getItem('list')).toBe('["b","c","d"]');
});

test('a stale copy in the plain key undoes nothing', () => {
  const tab = openTab();
  for (const item of ['a', 'b', 'c']) add(tab, item);
  storage.setItem('list', '["a"]');
  expect(openTab().getState()).toEqual(['a', 'b', 'c']);
});

test('a long text is stored once, and an earlier release cannot replace it', () => {
  const long = 'x'.repeat(600_000);
  add(openTab(), long);
  expect(storage.size).toBeLessThan(601_000);
  storage.setItem('list', '["a"]');
  expect(openTab().getState()).toEqual([long, 'a']);
});

test('a text that takes most of the quota can grow until it is full, and then shrink', () => {
  storage.quota = 3000;
  const long = 'x'.repeat(2000);
  storage.setItem('list', JSON.stringify([long]));
  const tab = openTab();
  for (let count = 0; tab.status.getState().problem === null; count++) add(tab, `${count}`);
  expect(storage.size).toBeGreaterThan(2800);
  expect(openTab().getState()).toEqual(tab.getSaved());
  remove(openTab(), long);
  tab.sync();
  expect(tab.status.getState().problem).toBeNull();
  expect(openTab().getState()).toEqual(tab.getState());
});

test('storage that is over its quota keeps the text that a deletion cannot replace', () => {
  const tab = openTab();
  for (const item of ['a', 'x'.repeat(1000)]) add(tab, item);
  storage.isFull = true;
  remove(tab, 'x'.repeat(1000));
  expect(tab.status.getState().problem).toBe('full');
  expect(openTab().getState()).toHaveLength(2);
});

test('a version with a damaged header keeps its text', () => {
  storage.setItem('list#0123456789abcdef', '{"ancestors":[7]}\n["a"]');
  expect(openTab().getState()).toEqual(['a']);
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
    add(tab, text.slice(-2));
  }
  expect(Object.fromEntries(storage.items)).toMatchObject({
    list: '["ut","r>"]',
    'list.unreadable.1': '["cut',
    'list.unreadable.2': '<other>',
  });
});
