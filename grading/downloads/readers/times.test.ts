/** Times as platforms and spreadsheets write them. */
import { expect, test } from 'vitest';
import { readTime, readTimes } from './times.ts';

test.each([
  'Mar 14, 2027 105 PM',
  '14 mars 2027 13 h 05',
  '14. März 2027 1305',
  '2027-03-14-13-05-00',
  '2027-03-14T13:05:00Z',
  '2027-03-14 05:05:00.000000000 -08:00',
  '2027/03/14 2:05:00 PM GMT+1',
  '3/14/27 13:05',
  '14.03.2027 13:05',
  '46460.5451388889',
])('%s', (text) => {
  expect(readTime(text)).toBe(Date.parse('2027-03-14T13:05:00Z'));
});

test('a column decides between day and month, or has no times', () => {
  const toMonths = (...cells) =>
    readTimes(
      ['Timestamp'],
      cells.map((cell) => [`${cell}/2027`]),
    ).map((time) => new Date(time).getUTCMonth() + 1);
  expect(toMonths('1/4', '30/3')).toEqual([4, 3]);
  expect(toMonths('9/3', '1/4')).toEqual([3, 4]);
  expect(toMonths('3/9', '4/1')).toEqual([3, 4]);
  expect(toMonths('3/9', '4/1', '3/2')).toEqual([]);
});
