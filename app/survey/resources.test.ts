/** Tests of the holders and waiters that a lock reports. */
import { expect, it } from 'vitest';
import { recorded, surveyed, type WrittenEvent } from '../timeline/testing/recorded.ts';
import { resourcesOf } from './resources.ts';

type Mode = 'shared' | 'exclusive';

const says = (ms: number, type: string, by: string, more: object = {}): WrittenEvent => {
  const mode: Mode = 'exclusive';
  return { ms, kind: 'fact', node: 'S1', type, data: { resource: 'lock', mode, by, ...more } };
};

const END: WrittenEvent = { ms: 50, kind: 'note', node: 'S1' };

function toldOf(...events: readonly WrittenEvent[]) {
  const { holdings, queueings } = resourcesOf(surveyed(recorded(['S1'], [...events, END])));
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
  const got = toldOf(
    says(1, 'holds', 'A'),
    says(5, 'wants', 'B'),
    says(6, 'wants', 'C'),
    says(10, 'releases', 'A'),
    says(10, 'holds', 'B'),
    says(12, 'releases', 'C'),
  );
  expect(got.has).toEqual(['A 1-10', 'B 10-50']);
  expect(got.waits).toEqual(['B 5-10 in 0', 'C 6-12 in 1']);
});

it('shared holders have one interval, which ends when the set changes', () => {
  const shared = { mode: 'shared' };
  const got = toldOf(
    says(1, 'holds', 'R1', shared),
    says(5, 'holds', 'R2', shared),
    says(9, 'releases', 'R1', shared),
  );
  expect(got.has).toEqual(['R1 share 1-5', 'R1 R2 share 5-9', 'R2 share 9-50']);
});

it('a thread that waits for itself can stop waiting and still hold the lock', () => {
  const again = { again: true };
  const got = toldOf(
    says(1, 'holds', 'A'),
    says(5, 'wants', 'A', again),
    says(9, 'releases', 'A', again),
  );
  expect(got).toEqual({ has: ['A 1-50'], waits: ['A 5-9 in 0'] });
});

it('a node’s facts about itself are ignored', () => {
  const own = { ...says(1, 'holds', ''), data: { resource: 'lock', mode: 'exclusive' } };
  expect(toldOf(own)).toEqual({ has: [], waits: [] });
});
