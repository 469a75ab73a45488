import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { sortClockwise, hashToId, ID_COUNT, isBetween, isOnArc, nextId } from './circle.ts';

const id = fc.nat(ID_COUNT - 1);

describe('an arc', () => {
  it.each([
    [10, 20, 10, false],
    [10, 20, 11, true],
    [10, 20, 20, true],
    [10, 20, 21, false],
    [20, 10, 65_535, true],
    [20, 10, 0, true],
    [20, 10, 10, true],
    [20, 10, 11, false],
    [20, 10, 20, false],
    [7, 7, 7, true],
    [7, 7, 1000, true],
  ])(']%i; %i] and %i: %s', (after, upto, position, expected) => {
    expect(isOnArc({ after, upto }, position)).toBe(expected);
  });

  it('and its reverse partition the circle', async () => {
    await fc.assert(
      fc.property(id, id, id, (one, other, position) => {
        fc.pre(one !== other);
        const there = { after: one, upto: other };
        const back = { after: other, upto: one };
        expect(isOnArc(there, position)).toBe(!isOnArc(back, position));
      }),
    );
  });
});

it('isBetween excludes both bounds', () => {
  expect([9, 10, 15, 20, 21].filter((position) => isBetween(position, 10, 20))).toEqual([15]);
  expect([10, 11, 9].filter((position) => isBetween(position, 10, 10))).toEqual([11, 9]);
});

it('an entry belongs to the first node at or after its id', () => {
  const peers = [
    { node: 'N3', id: 50 },
    { node: 'N1', id: 10 },
    { node: 'N2', id: 30 },
  ];
  const owners = [10, 11, 30, 51, ID_COUNT - 1, nextId(ID_COUNT - 1)].map(
    (position) => sortClockwise(peers, position)[0]?.node,
  );
  expect(owners).toEqual(['N1', 'N2', 'N2', 'N1', 'N1', 'N1']);
  expect(sortClockwise(peers, 20).map(({ node }) => node)).toEqual(['N2', 'N3', 'N1']);
});

it('ids are spread evenly over the circle', () => {
  const quarters = [0, 0, 0, 0];
  for (let n = 0; n < 1000; n++)
    quarters[Math.floor((4 * hashToId(`entry ${n}`)) / ID_COUNT)]! += 1;
  for (const total of quarters) expect(Math.abs(total - 250)).toBeLessThan(50);
});
