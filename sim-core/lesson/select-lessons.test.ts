import { expect, it } from 'vitest';
import { selectLessons } from './select-lessons.ts';

const LESSONS = ['raft/election', 'raft/snapshot', 'ring/resize', 'store/aba'].map((id) => ({
  id,
}));

it('selects the lessons of a family', () => {
  expect(selectLessons(['raft'], LESSONS)).toEqual({ ok: true, value: LESSONS.slice(0, 2) });
});

it.each([
  ['rafft', 'Unknown family or lesson “rafft”. Did you mean raft, '],
  ['election', 'Did you mean raft/election, '],
  ['raft/elektion', 'Unknown lesson “raft/elektion”. Did you mean raft/election, '],
])('suggests the nearest names for %s', (name, message) => {
  expect(selectLessons([name], LESSONS).error).toContain(message);
});
