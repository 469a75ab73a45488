import { expect, test } from 'vitest';
import { FIGURE_7, getCells, toLogs } from '../../../../sim-core/sketches/logs/testing/examples.ts';
import { markLogs } from './logs-marks.ts';
import { layOutLogs } from './logs.ts';

const HIDDEN = { showsAnswers: false, focus: null };
const SHOWN = { showsAnswers: true, focus: null };

function explain(text: string, cell: string) {
  return markLogs(toLogs(text), { showsAnswers: true, focus: getCells(text)[cell].focus });
}

test.each([FIGURE_7, '1 1 3 / 1 2 3 / 1'])('without answers, figure %# reveals none', (text) => {
  const { notes, ...marks } = markLogs(toLogs(text), HIDDEN);
  expect(marks).toEqual({ rings: [], safe: [], faded: [] });
  expect(notes.map((note) => note.text).join('')).toBe('');
  expect(layOutLogs(toLogs(text), HIDDEN).title).not.toMatch(/win|safe/i);
});

test('it shows the winners and the safe entries, and each row leads to its cell', () => {
  const { title, regions } = layOutLogs(toLogs('1 2 / 1 2 / 1'), SHOWN);
  expect(title).toBe(
    'Raft logs. S1: 1 2 (can win: 3 votes). S2: 1 2 (can win: 3 votes). ' +
      'S3: 1 (cannot win: 1 vote). Safe up to index 2.',
  );
  expect(regions.map(({ cell }) => cell)).toEqual(['wins S1', 'wins S2', 'wins S3']);
});

test('a candidate’s last entry is compared with each voter’s', () => {
  const { notes, rings } = explain(
    '1 2 2 / 1 2 / 1 2 2 2 / 1 3 / 1 1 1 1 / 1 / down: S6',
    'wins S1',
  );
  expect(notes.map(({ text }) => text)).toEqual([
    'loses: 3 votes, needs 4',
    'votes: shorter log',
    'refuses: longer log',
    'refuses: later last term',
    'votes: earlier last term',
    'down',
  ]);
  expect(rings.map(({ offset, ink }) => `${offset} ${ink}`).join()).toBe(
    '2 ink,1 ok,3 bad,1 bad,3 ok',
  );
});

test('an unsafe entry is ringed, and the server that can overwrite it is named', () => {
  const { notes, rings } = explain('1 2 / 1 2 / 1 3', 'safe');
  expect(notes.map(({ text }) => text)).toEqual(['', '', 'can overwrite it']);
  expect(rings.map(({ server, offset }) => `${server}.${offset}`)).toEqual(['0.1', '1.1']);
});

test('a question about one follower fades the others', () => {
  expect(explain('L: 1 3 / a: 1 / b: 2 3', 'occurs b').faded).toEqual([1]);
});
