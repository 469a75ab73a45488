/** Tests of the stored replies to sketches. */
import { afterEach, beforeEach, expect, test, vi } from 'vitest';
import { installStorage } from '../../testing/fake-storage.ts';
import { resetState } from '../../ui/page/state.ts';
import { listUncheckedSketches } from '../../routes/teach/sketches/unchecked.ts';
import { checkDraft, editReply, findDraft, getStepSubject, sketchDrafts } from './sketch-drafts.ts';

beforeEach(() => void installStorage(sketchDrafts));

afterEach(() => {
  resetState();
  vi.unstubAllGlobals();
});

test('replies and their check survive a reload, however many sketches follow', () => {
  editReply('first', 'a', undefined, '1');
  editReply('first', 'set', undefined, ['m']);
  checkDraft('first');
  for (let other = 0; other < 50; other++) editReply(`other ${other}`, 'a', undefined, '2');
  resetState();
  sketchDrafts.sync();
  expect(findDraft(sketchDrafts.getState(), 'first')).toMatchObject({
    replies: { a: '1', set: ['m'] },
    isChecked: true,
  });
});

test('an edit of a stale cell keeps what another tab has typed', () => {
  editReply('one', 'a', undefined, '1');
  editReply('one', 'b', undefined, '2');
  editReply('one', 'a', undefined, '3');
  expect(findDraft(sketchDrafts.getState(), 'one').replies).toEqual({ a: '1 3', b: '2' });
  editReply('one', 'a', '1 3', undefined);
  expect(findDraft(sketchDrafts.getState(), 'one').replies).toEqual({ b: '2' });
});

test('“Hand in” names each sketch that has replies and no answer', () => {
  const generate = { count: 3, texts: ['P: a', 'P: b', 'P: c'] };
  const pack = { id: 'mine', title: 'Mine', steps: [{ sketch: 'set', title: 'Set', generate }] };
  for (const number of [1, 2]) editReply(getStepSubject('mine/set', number), 'a', undefined, '1');
  const answers = [{ sketch: 'mine/set', number: 1, text: 'P: a', replies: {} }];
  const unchecked = listUncheckedSketches(pack, answers, sketchDrafts.getState());
  expect(unchecked.map(({ title }) => title)).toEqual(['Set, sketch 2']);
});
