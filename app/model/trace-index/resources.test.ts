/** Tests of the holders and waiters that a lock reports. */
import { expect, it } from 'vitest';
import { buildTrace, buildIndex, type EventSpec } from '../../timeline/testing/build-trace.ts';
import { getResources } from './resources.ts';

type Mode = 'shared' | 'exclusive';

const factAt = (ms: number, type: string, by: string, more: object = {}): EventSpec => {
  const mode: Mode = 'exclusive';
  return { ms, kind: 'fact', node: 'S1', type, data: { resource: 'lock', mode, by, ...more } };
};

const END: EventSpec = { ms: 50, kind: 'note', node: 'S1' };

function summarise(...events: readonly EventSpec[]) {
  const { holdings, queueings } = getResources(buildIndex(buildTrace(['S1'], [...events, END])));
  return {
    has: holdings.map(({ holders, from, until, isShared }) => {
      return `${holders.join(' ')}${isShared ? ' share' : ''} ${from / 1000}-${until / 1000}`;
    }),
    waits: queueings.map(({ by, from, until, slot }) => {
      return `${by} ${from / 1000}-${until / 1000} in ${slot}`;
    }),
  };
}

it('a lock passes between holders while the others queue', () => {
  const result = summarise(
    factAt(1, 'holds', 'A'),
    factAt(5, 'wants', 'B'),
    factAt(6, 'wants', 'C'),
    factAt(10, 'releases', 'A'),
    factAt(10, 'holds', 'B'),
    factAt(12, 'releases', 'C'),
  );
  expect(result.has).toEqual(['A 1-10', 'B 10-50']);
  expect(result.waits).toEqual(['B 5-10 in 0', 'C 6-12 in 1']);
});

it('shared holders have one interval, which ends when the set changes', () => {
  const shared = { mode: 'shared' };
  const result = summarise(
    factAt(1, 'holds', 'R1', shared),
    factAt(5, 'holds', 'R2', shared),
    factAt(9, 'releases', 'R1', shared),
  );
  expect(result.has).toEqual(['R1 share 1-5', 'R1 R2 share 5-9', 'R2 share 9-50']);
});

it('a thread that waits for itself can stop waiting and still hold the lock', () => {
  const again = { again: true };
  const result = summarise(
    factAt(1, 'holds', 'A'),
    factAt(5, 'wants', 'A', again),
    factAt(9, 'releases', 'A', again),
  );
  expect(result).toEqual({ has: ['A 1-50'], waits: ['A 5-9 in 0'] });
});

it('a node’s facts about itself are ignored', () => {
  const own = { ...factAt(1, 'holds', ''), data: { resource: 'lock', mode: 'exclusive' } };
  expect(summarise(own)).toEqual({ has: [], waits: [] });
});
