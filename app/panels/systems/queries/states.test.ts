/** States panel for FlowKit's queries: states, slots and the title. */
import { describe, expect, it } from 'vitest';
import { FAMILY } from '../../../../scenarios/queries/family.ts';
import { TRANSITIONS } from '../../../../scenarios/queries/protocol/nodes/query-state.ts';
import type { OpenRun } from '../../../model/run/open-run.ts';
import { findInputRange } from '../../../model/trace-index/changes.ts';
import { sampleRun } from '../../../testing/sample-run.ts';
import { layOutBoxes, layOutLines, HEIGHT, WIDTH } from './layout.ts';
import { computeStates } from './states-at.ts';
import { summarizeStates, formatSlots } from './states-text.ts';

const PANEL = FAMILY.guide.keeps?.find(({ shape }) => shape === 'states');
const STUCK = sampleRun({ scenario: 'queries/pool-deadlock', variant: 'any-order', seed: 1 });

function at(run: OpenRun, event = run.trace.length - 1) {
  return computeStates(run, event, PANEL);
}

it('draws FlowKit’s transitions, except those of a failed reset', () => {
  const real = Object.values(TRANSITIONS).flatMap((targets) => Object.entries(targets));
  const drawn = real.filter((ends) => !ends.includes('reset_failed'));
  expect(PANEL.moves.toSorted()).toEqual(drawn.toSorted());
  expect(layOutLines(PANEL)).toHaveLength(drawn.length);
});

it('fits every state in the diagram without overlap', () => {
  const boxes = layOutBoxes(PANEL);
  expect(boxes.map(({ state }) => state)).toEqual(PANEL.rows.flat());
  for (const { x, y, width, height } of boxes) {
    expect(x >= 0 && y >= 0 && x + width <= WIDTH && y + height <= HEIGHT).toBe(true);
    const on = boxes.filter((one) => {
      return Math.abs(one.x - x) < width && Math.abs(one.y - y) < height;
    });
    expect(on).toHaveLength(1);
  }
});

it('narrates a pool deadlock in its titles', () => {
  const { trace } = STUCK;
  const titles = Array.from({ length: trace.length }, (_, event) => {
    return summarizeStates(at(STUCK, findInputRange(trace, event).last), PANEL);
  });
  expect(titles.filter((title, place) => title !== titles[place - 1])).toMatchInlineSnapshot(`
    [
      "No queries have a state yet",
      "Q1 is queued",
      "Q1 and Q2 are queued",
      "Q2 is queued, Q1 is executing",
      "Q1 and Q2 are executing",
      "D is queued, Q1 and Q2 are executing",
      "All threads are held by blocked queries",
    ]
  `);
});

it('shows the blocked slot holders and an idle database', () => {
  const { slots, things, worked } = at(STUCK);
  expect(slots.map((one) => `${one.title}: ${formatSlots(one)}`)).toEqual([
    'Threads: 2 of 2 taken, D waits',
    'Database connections: 0 of 6 taken',
  ]);
  expect(slots[0].taken.every(({ waits }) => waits)).toBe(true);
  expect(things.map(({ name, state, by }) => [name, state, by])).toEqual([
    ['D', 'queued', 'A'],
    ['Q1', 'executing', 'A'],
    ['Q2', 'executing', 'A'],
  ]);
  expect(worked).toBe(0);
});

describe('the database’s time', () => {
  it('grows while a query runs, and ends equal to the measured time', () => {
    const run = sampleRun({ scenario: 'queries/run-it-again', variant: 'no-lock', seed: 1 });
    const measured = run.measured.find(({ name }) => name === 'database-seconds');
    const half = at(run, Math.floor(run.trace.length / 2)).worked;
    expect(half).toBeGreaterThan(0);
    expect(at(run).worked).toBeGreaterThan(half);
    expect(at(run).worked).toBe(measured.value);
  });
});
