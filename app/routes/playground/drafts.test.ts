/** Tests which drafts an edit replaces, and that a deleted draft can be restored. */
import { afterEach, beforeEach, expect, test, vi } from 'vitest';
import { installStorage } from '../../testing/fake-storage.ts';
import { resetState } from '../../ui/page/state.ts';
import { drafts, eraseDraft, getSeries, isSaved, listKept, openDraft } from './drafts.ts';
import { saveDraft, saveEdit, setDeleted } from './drafts.ts';
import { describeDifference } from './source-text.ts';

beforeEach(() => {
  installStorage();
  resetState();
});

afterEach(() => vi.unstubAllGlobals());

const listTexts = () => listKept(drafts.getState()).map(({ source }) => source);
const getLatestId = () => drafts.getState()[0]?.id ?? '';

test('typing in one tab keeps one draft, in one series', () => {
  saveEdit('', 'a', 'first');
  const series = getLatestId();
  saveEdit('a', 'ab', 'first');
  openDraft('ab', 'first');
  saveEdit('ab', 'abc', 'first');
  expect(listTexts()).toEqual(['abc']);
  expect(drafts.getState().map(getSeries)).toEqual([series]);
});

test('a tab does not replace another tab’s draft', () => {
  saveEdit('', 'a', 'first');
  saveEdit('a', 'b', 'second');
  expect(listTexts()).toEqual(['b', 'a']);
});

test.each([
  ['opened', () => openDraft('a', 'second')],
  ['typed', () => saveEdit('', 'a', 'second')],
  ['saved from a file', () => saveDraft('a')],
])('a tab does not replace its draft once another tab has %s that text', (_, show) => {
  saveEdit('', 'a', 'first');
  show();
  saveEdit('a', 'ab', 'first');
  expect(listTexts()).toEqual(['ab', 'a']);
});

test('pasting another protocol over a draft keeps that draft', () => {
  const mine = 'const mine = 1;\n'.repeat(9);
  const pasted = 'const pasted = 2;\n'.repeat(9);
  saveEdit('', mine, 'first');
  saveEdit(mine, pasted, 'first');
  expect(listTexts()).toEqual([pasted, mine]);
});

test('a deleted draft is not saved, outlasts further typing, and can be restored', () => {
  saveEdit('', 'a', 'first');
  const id = getLatestId();
  setDeleted(id, true);
  expect(isSaved('a')).toBe(false);
  saveEdit('a', 'ab', 'first');
  setDeleted(id, false);
  expect(listTexts()).toEqual(['ab', 'a']);
});

test('only a deleted draft can be erased', () => {
  saveDraft('a');
  eraseDraft(getLatestId());
  expect(isSaved('a')).toBe(true);
  setDeleted(getLatestId(), true);
  eraseDraft(getLatestId());
  expect(drafts.getState()).toEqual([]);
});

test('a text that storage has refused is not saved', () => {
  saveEdit('', 'a', 'first');
  vi.spyOn(localStorage, 'setItem').mockImplementation(() => {
    throw new DOMException('', 'QuotaExceededError');
  });
  saveEdit('a', 'ab', 'first');
  expect([isSaved('a'), isSaved('ab')]).toEqual([true, false]);
});

test('drafts with one title quote the lines that tell them apart', () => {
  const head = "protocol('Ping', () => {\n";
  const all = [
    `${head}  wait(1);\n  send();`,
    `${head}  wait(1);\n  send(2);`,
    `${head}  wait(2);\n  send();`,
    `${head}\n`,
    "protocol('Other')",
  ];
  expect(all.map((source) => describeDifference(source, all))).toEqual([
    'Line 3: send();',
    'Line 3: send(2);',
    'Line 2: wait(2);',
    'Line 2 is empty.',
    null,
  ]);
});
