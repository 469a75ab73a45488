/** Tests of the heartbeat rounds that reads wait for. */
import { expect, it } from 'vitest';
import { buildTrace, buildIndex } from '../../../timeline/testing/build-trace.ts';
import { getReadRounds } from './read-rounds.ts';

/** Returns a step of S1 in `round`, with reads that wait for the `awaited` rounds. */
const reading = (ms, round, ...awaited) => {
  const context = { reading: { round, waiting: awaited.map((one) => ({ round: one })) } };
  return { ms, kind: 'step', node: 'S1', state: round > 0 ? 'leader' : 'follower', context };
};

function listRounds(...events) {
  const trace = buildTrace(['S1'], [...events, { ms: 50, kind: 'note', node: 'S1' }]);
  return getReadRounds(buildIndex(trace)).rounds.map(({ round, from, until, isAcknowledged }) => {
    return [round, from / 1000, until / 1000, isAcknowledged];
  });
}

it('a round lasts until a majority replies, and then the next one starts', () => {
  const events = [reading(2, 1, 1), reading(4, 2, 1, 2), reading(6, 2, 2), reading(9, 2)];
  expect(listRounds(...events)).toEqual([
    [1, 2, 6, true],
    [2, 6, 9, true],
  ]);
});

it('a round fails if the leader steps down, crashes or waits to the end', () => {
  const crash = { ms: 8, kind: 'crash', node: 'S1', state: null };
  expect(listRounds(reading(2, 1, 1), reading(7, 0))).toEqual([[1, 2, 7, false]]);
  expect(listRounds(reading(2, 1, 1), crash)).toEqual([[1, 2, 8, false]]);
  expect(listRounds(reading(2, 1, 1))).toEqual([[1, 2, 50, false]]);
});

it('a read that waits for the leader’s first entry has no round yet', () => {
  expect(listRounds(reading(2, 1, 0))).toEqual([]);
});
