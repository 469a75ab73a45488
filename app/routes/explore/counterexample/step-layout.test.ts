import { describe, expect, it } from 'vitest';
import { extractSteps } from '../../../../sim-core/run/extract-steps.ts';
import type { OpenRun } from '../../../model/run/open-run.ts';
import { sampleRun } from '../../../testing/sample-run.ts';
import { layOutSteps, RADIUS, findWitnessSteps, type Point } from './step-layout.ts';

const run = sampleRun({ scenario: 'kvs/global-notification', variant: 'watches', seed: 1 });

describe('a step diagram', () => {
  it('spaces steps evenly on the lanes of participating nodes', () => {
    const steps = first(run, 8);
    const scene = layOutSteps(run, steps, 342);
    const gaps = scene.steps.slice(1).map(({ x }, before) => x - (scene.steps[before]?.x ?? 0));
    expect(new Set(gaps).size).toBe(1);
    expect(scene.width).toBeLessThanOrEqual(342);
    const laneOf = ({ y }: Point) => scene.lanes.find((lane) => lane.y === y)?.name;
    expect(scene.steps.map(laneOf)).toEqual(steps.events.map((one) => run.trace.event(one).node));
    expect(layOutSteps(run, first(run, 1), 342).lanes.length).toBeLessThan(3);
  });

  it('draws an arrow to each delivery and none past the last step', () => {
    const steps = first(run, 12);
    const scene = layOutSteps(run, steps, 600);
    const arrivals = scene.steps.filter(({ kind }) => kind === 'deliver');
    expect(arrivals.length).toBeGreaterThan(2);
    const ends = scene.arrows.map(({ until }) => until).sort((a, b) => a.x - b.x);
    expect(ends).toEqual(arrivals.map(({ x, y }) => ({ x, y })));
    for (const { from, until } of scene.arrows) expect(from.x).toBeLessThan(until.x);
  });

  it('grows wider than a phone so that steps on eight lanes do not touch', () => {
    const { steps, lanes, width } = layOutSteps(run, first(run, 24), 280);
    expect([steps.length, lanes.length]).toEqual([24, 8]);
    expect((steps[1]?.x ?? 0) - (steps[0]?.x ?? 0)).toBeGreaterThan(2 * RADIUS);
    expect(width).toBeGreaterThanOrEqual((steps.at(-1)?.x ?? 0) + RADIUS);
  });

  it('marks witness steps, but not node starts or later events', () => {
    const steps = { events: [5, 9, 14], until: 20, witness: [2, 9, 13, 25] };
    expect([...findWitnessSteps(steps)]).toEqual([1]);
  });
});

function first({ trace }: OpenRun, count: number) {
  const events = extractSteps(trace).map(({ event }) => event);
  return { events: events.slice(0, count), until: events[count] ?? trace.length, witness: [] };
}
