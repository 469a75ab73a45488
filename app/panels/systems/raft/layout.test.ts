/** Server positions, and outlines that enclose only their own servers. */
import { describe, expect, it } from 'vitest';
import { distance, distanceTo } from '../../../model/canvas/geometry.ts';
import { outlinePath, chooseOrder, RADIUS, placeOnRing, HEIGHT, WIDTH } from './layout.ts';
import { computeMajorities } from './majorities-at.ts';
import { buildScene } from './scene.ts';
import { computeSpans } from '../../../../sim-core/trace/spans.ts';
import { membershipBug } from './testing/membership-bug.ts';

const ring = (servers: number) => placeOnRing(chooseOrder(servers, []));

describe('servers on a ring', () => {
  it.each([3, 4, 5, 6, 7])('%i servers fit in the diagram without overlap', (servers) => {
    const spots = ring(servers);
    spots.forEach((spot, place) => {
      expect(spot.x - RADIUS > 0 && spot.x + RADIUS < WIDTH).toBe(true);
      expect(spot.y - RADIUS > 0 && spot.y + RADIUS < HEIGHT).toBe(true);
      for (const other of spots.slice(place + 1)) {
        expect(distance(spot, other)).toBeGreaterThan(2 * RADIUS + 6);
      }
    });
  });

  it('are ordered so that a partition cuts the ring in two', () => {
    const odd = (a: number, b: number) => a % 2 !== b % 2;
    expect(chooseOrder(4, [odd])).toEqual([0, 1, 3, 2]);
    expect(chooseOrder(4, [(a, b) => a < 2 !== b < 2])).toEqual([0, 1, 2, 3]);
  });

  it.each([3, 4, 5, 6, 7])('of %i servers, an outline around two encloses no third', (servers) => {
    const spots = ring(servers);
    spots.forEach((a, first) => {
      spots.slice(first + 1).forEach((b, place) => {
        const others = spots.filter((spot) => spot !== a && spot !== b);
        const least = Math.min(...others.map((other) => distanceTo([a, b], other)));
        expect(least, `${first} ${first + 1 + place}`).toBeGreaterThan(RADIUS + 7);
      });
    });
  });
});

it('outlines one server with a circle, and two with a single loop', () => {
  const a = { x: 50, y: 50 };
  const b = { x: 100, y: 50 };
  expect(outlinePath([a], 10)).toBe('M40.0 50.0 A10 10 0 0 1 60.0 50.0 A10 10 0 0 1 40.0 50.0Z');
  expect(outlinePath([b, a], 10)).toBe(
    'M50.0 40.0 L100.0 40.0 A10 10 0 0 1 100.0 60.0 L50.0 60.0 A10 10 0 0 1 50.0 40.0Z',
  );
});

it('draws two disjoint majorities on opposite sides of the partition', () => {
  const trace = membershipBug();
  const spans = computeSpans(trace);
  const { contenders, servers, partitions } = buildScene(
    spans,
    computeMajorities(trace, trace.length - 1),
    [spans.partitions[1]!.wall],
  );
  expect(contenders.map(({ title, support }) => `${title.text}: ${support.text}`)).toEqual([
    'S1 leads term 3: 2 of 3',
    'S2 leads term 2: 2 of 3',
  ]);
  const across = Object.fromEntries(servers.map(({ name, at }) => [name, at.x]));
  expect(partitions).toHaveLength(1);
  const partition = partitions[0]!.from.x;
  expect([across['S1']! < partition, across['S4']! < partition]).toEqual([true, true]);
  expect([across['S2']! > partition, across['S3']! > partition]).toEqual([true, true]);
});
