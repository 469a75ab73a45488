import { expect, it } from 'vitest';
import { SCENARIOS } from '../../../scenarios/all.ts';
import { assert } from '../../../sim-core/base/assert.ts';
import { runForDisplay } from '../../../sim-core/run/display/display-run.ts';
import { getFigure } from '../../model/figure/figure.ts';
import { getFrames } from '../../model/figure/frames/frames.ts';
import { openFrame } from '../../model/figure/frames/open-frame.ts';
import { listUnusedLanes } from '../../model/figure/unused-lanes.ts';
import { openRun, type OpenRun } from '../../model/run/open-run.ts';
import { truncateRun } from '../../model/run/question-state.ts';
import { getTraceIndex } from '../../model/trace-index/trace-index.ts';
import { computeLayout } from '../layout.ts';
import type { Scene } from '../scene.ts';
import { DEFAULT_DISPLAY, type DisplayState } from './drawing.ts';

const run = open('ring/resize', 'repaired-lossy');
const RECORD = run.trace.nodes.findIndex(({ name }) => name === 'Record');

it('removes an unused lane from the overview, and names it', () => {
  const { plot, leftOut } = layOut(run);
  expect(plot.rows.map(({ name }) => name)).toEqual(['Master', 'A', 'B', 'C', 'D']);
  expect(leftOut).toContain('Lane Record folded');
});

it('keeps a thin line in a frame', () => {
  const causal = open('classics/consistency-models', 'causal');
  const { rows } = layOut(openFrame(causal, getFrames(causal)[0]!)).plot;
  expect(rows.filter(({ folded }) => folded).map(({ name }) => name)).toEqual(['leader']);
  expect(rows.at(-1)!.y - rows.at(-2)!.y).toBeCloseTo(36);
});

it('restores the lane for Show all, a selection, a wider view and a question', () => {
  const { trace } = run;
  const selection = trace.data.kind.findIndex((_, event) => trace.lane(event) === RECORD);
  const scenes = [
    layOut(run, { showsAll: true }),
    layOut(run, { selection }),
    layOut(run, {}, { from: 0, until: trace.ends }),
    layOut(truncateRun(run, run.beats.at(-1)!.event)),
  ];
  for (const { plot } of scenes) expect(plot.rows[RECORD]?.folded).toBe(false);
});

it('keeps the silent members of a group that is in use', () => {
  const { trace, spans } = run;
  const start = trace.data.kind.findIndex((_, event) => trace.event(event).node === 'A');
  const content = { window: { from: 0, until: 0 }, events: [start], options: null };
  expect(listUnusedLanes(getTraceIndex(trace, spans), content)).toEqual([0, RECORD]);
});

function open(id: string, variant: string): OpenRun {
  const { seed, fix } = SCENARIOS.find(({ lesson }) => lesson.id === id)!.lesson;
  const spec = {
    scenario: id,
    variant,
    seed: fix?.seed ?? seed,
    parameters: {},
    interventions: [],
  };
  const shown = runForDisplay(SCENARIOS, spec, { asks: false, isFrozen: false });
  assert(shown.ok, 'the spec is valid');
  return openRun(shown.value);
}

function layOut(
  { trace, spans }: Pick<OpenRun, 'trace' | 'spans'>,
  display: Partial<DisplayState> = {},
  view = getFigure(trace)!.window,
): Scene {
  const plot = { width: 1024, height: 530, gutter: 90, furniture: 'whole', axis: 'story' } as const;
  const shown = { ...DEFAULT_DISPLAY, showsSteps: true, ...display };
  return computeLayout(getTraceIndex(trace, spans), { ...plot, view }, shown);
}
