import { describe, expect, test } from 'vitest';

import { findNearest, suggest } from './nearest.ts';

const LESSONS = ['store/counter', 'raft/re-election', 'raft/election', 'raft/pre-vote', 'rpc/echo'];

describe('findNearest', () => {
  test('orders names by edit distance', () => {
    expect(findNearest('raft/elektion', LESSONS, 2)).toEqual(['raft/election', 'raft/re-election']);
  });

  test('returns three names, however distant, and breaks ties by name', () => {
    expect(findNearest('zzzzzz', ['d', 'c', 'a', 'b', 'a'])).toEqual(['a', 'b', 'c']);
  });

  test('ranks a name first if only its case or family prefix differs', () => {
    for (const written of ['RAFT/Election', 'election', 'store/election']) {
      expect(findNearest(written, LESSONS, 1)).toEqual(['raft/election']);
    }
  });

  test('ranks a name that contains the text above a name with fewer edits', () => {
    expect(findNearest('loss', ['less', 'loss-per-link'])).toEqual(['loss-per-link', 'less']);
  });

  test('ignores family prefixes if the text has none', () => {
    expect(findNearest('countr', LESSONS, 1)).toEqual(['store/counter']);
  });
});

describe('suggest', () => {
  test.each([
    [[], ''],
    [['a'], 'Did you mean a?'],
    [['b', 'a'], 'Did you mean a or b?'],
    [['d', 'c', 'b', 'a'], 'Did you mean a, b or c?'],
  ])('formats the nearest of %j', (names, expected) => {
    expect(suggest('x', names)).toBe(expected);
  });
});
