/** The wording of a graded class. */
import { expect, test } from 'vitest';
import { describeMisconception } from './summary.ts';

test.each([
  [{ missed: ['`a`', 'b'], extra: [] }, 'Question 2 (Races). Missed “a” and “b”.'],
  [{ missed: ['a'], extra: ['c'] }, 'Question 2 (Races). Missed “a”. Wrongly ticked “c”.'],
  [undefined, '“c”, instead of “a”: Which?'],
])('a wrong answer with the slips %j reads: %s', (slips, words) => {
  const marked = { said: 'c', right: 'a', ask: 'Which?', slips };
  const wrong = { question: { title: 'Races' }, column: 1, marked, students: 1, sure: 0 };
  expect(describeMisconception(wrong)).toEqual({ who: '1 student', words });
});
