/** Wait-for graphs of lessons whose threads and services deadlock. */
import { describe, expect, it } from 'vitest';
import { sampleRun } from '../../testing/sample-run.ts';
import { getBoxSize, placeVertices, HEIGHT, WIDTH } from './layout.ts';
import { listVertices, computeWaits } from '../../model/trace-index/waits/waits-at.ts';
import { summarizeWaits, describeWaits } from '../../model/trace-index/waits/waits-text.ts';

const describeAt = ({ trace }, event = trace.length - 1) => {
  const waits = computeWaits(trace, event);
  const arrows = waits.arrows.map(({ from, to, isStuck }) => {
    return `${from.trim()} > ${to.trim()}${isStuck ? '!' : ''}`;
  });
  return {
    finding: summarizeWaits(waits),
    said: describeWaits(waits).map(({ text }) => text),
    arrows,
  };
};

describe('at the end of a run', () => {
  it('two threads each hold one lock and wait for the other', () => {
    const run = sampleRun({ scenario: 'locks/lock-order', variant: 'unordered', seed: 2 });
    expect(describeAt(run)).toEqual({
      finding: 'A and B wait for each other',
      said: [
        'A holds lock1 and waits for lock2, which B holds.',
        'B holds lock2 and waits for lock1, which A holds.',
      ],
      arrows: ['A > lock2!', 'lock2 > B!', 'B > lock1!', 'lock1 > A!'],
    });
  });

  it('a thread waits for itself, and another thread waits for it', () => {
    const run = sampleRun({ scenario: 'locks/reentrant', variant: 'lock', seed: 1 });
    expect(describeAt(run)).toEqual({
      finding: 'A waits for itself',
      said: ['A waits for lock again, which it already holds.', 'B waits for lock, which A holds.'],
      arrows: ['A > lock!', 'lock > A!', 'B > lock'],
    });
  });

  it('two services wait for each other’s reply', () => {
    const run = sampleRun({ scenario: 'rpc/call-cycle', variant: 'crossed', seed: 1 });
    expect(describeAt(run)).toMatchObject({
      finding: 'A and B wait for each other',
      arrows: ['A > B!', 'B > A!'],
    });
  });

  it('nothing waits if the lock is reentrant', () => {
    const run = sampleRun({ scenario: 'locks/reentrant', variant: 'rlock', seed: 1 });
    expect(describeAt(run)).toEqual({ finding: 'Nothing is blocked', said: [], arrows: [] });
  });
});

it('the graph grows during the run, and vertices keep their positions', () => {
  const { trace } = sampleRun({ scenario: 'locks/lock-order', variant: 'unordered', seed: 2 });
  const all = listVertices(trace);
  expect(all.map(({ name }) => name)).toEqual(['A', 'lock2', 'B', 'lock1']);
  const sizes = Array.from({ length: trace.length }, (_, event) => computeWaits(trace, event))
    .map(({ vertices, arrows }) => `${vertices.length} ${arrows.length}`)
    .filter((size, place, sizes) => size !== sizes[place - 1]);
  expect(sizes).toEqual(['0 0', '3 2', '4 4']);
  const spots = [...placeVertices(all, []).values()];
  expect(spots.every(({ x, y }) => x > 0 && x < WIDTH && y > 0 && y < HEIGHT)).toBe(true);
});

it.each(Array.from({ length: 13 }, (_, n) => n + 2))('%i vertices do not overlap', (count) => {
  const things = Array.from({ length: count }, (_, n) => {
    return { id: `${n}`, name: `${n}`, isResource: false, system: '' };
  });
  const spots = [...placeVertices(things, things).values()];
  const { width, height } = getBoxSize(count);
  const covered = spots.filter(({ x, y }, place) =>
    spots.some((other, at) => {
      return at !== place && Math.abs(other.x - x) < width && Math.abs(other.y - y) < height;
    }),
  );
  expect(covered).toEqual([]);
});
