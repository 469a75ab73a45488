import { describe, expect, it } from 'vitest';
import { layOutDots } from './dot-layout.ts';

const room = { width: 900, height: 300 };
const often = { counts: [1], by: { title: 'When it came', unit: 'ms' } } as const;

function runsWith(measures) {
  return measures.map((measure, place) => {
    return { seed: place + 1, right: (measure ?? 1) > 0 ? 1 : 0, measure };
  });
}

describe('the layout of 100 runs', () => {
  const measures = Array.from({ length: 100 }, (_, place) => (place - 30) * 700 + 1);
  const { dots, zero, radius, baseline } = layOutDots(runsWith(measures), often, room);

  it('gives each run a dot inside the plot, without overlap', () => {
    expect(dots).toHaveLength(100);
    for (const { x, y } of dots) {
      expect(x).toBeGreaterThanOrEqual(0);
      expect(x).toBeLessThanOrEqual(room.width);
      expect(y).toBeLessThan(baseline);
      expect(y).toBeGreaterThanOrEqual(0);
    }
    for (const [place, dot] of dots.entries()) {
      const near = dots.slice(place + 1).map(({ x, y }) => Math.hypot(x - dot.x, y - dot.y));
      expect(Math.min(Infinity, ...near)).toBeGreaterThanOrEqual(2 * radius - 0.01);
    }
  });

  it('puts each dot on the correct side of 0', () => {
    expect(zero).not.toBeNull();
    for (const { x, measure } of dots) expect(x > zero!).toBe(measure! > 0);
  });
});

it('fills rows, matching runs first, if there is no measure', () => {
  const outcomes = runsWith([1, -1, 1, -1]).map((run) => ({ ...run, measure: null }));
  const { dots, zero } = layOutDots(outcomes, often, room);
  expect(dots.map(({ counts }) => counts)).toEqual([true, true, false, false]);
  expect(zero).toBeNull();
});

it('omits runs to which the question does not apply', () => {
  expect(layOutDots([{ seed: 1, right: null, measure: null }], often, room).dots).toEqual([]);
});

it('fits 1,000 runs into the same plot', () => {
  const measures = Array.from({ length: 1000 }, (_, place) => ((place * 7919) % 1000) - 300);
  const { dots } = layOutDots(runsWith(measures), often, room);
  expect(Math.min(...dots.map(({ y }) => y))).toBeGreaterThanOrEqual(0);
});

it('gives each count a cell that is wide enough for many dots', () => {
  const counted = { counts: [1], by: { title: 'How many', unit: 'times' } } as const;
  const outcomes = runsWith(Array.from({ length: 100 }, (_, place) => place % 3));
  const { dots, ticks, radius } = layOutDots(outcomes, counted, room);
  expect(ticks.map(({ text }) => text)).toEqual(['0', '1', '2']);
  expect(radius).toBeGreaterThan(8);
  for (const { x, measure } of dots) expect(Math.floor(x / (room.width / 3))).toBe(measure);
});
