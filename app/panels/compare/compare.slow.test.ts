/** The frames, the layout and the text of a comparison. */
import { describe, expect, it } from 'vitest';
import type { RunSpec } from '../../../sim-core/spec/spec.ts';
import { fit } from '../../model/axis/view.ts';
import { listEvidence } from '../../model/figure/figure.ts';
import { getStorySteps } from '../../model/figure/steps.ts';
import { getTraceIndex } from '../../model/trace-index/trace-index.ts';
import { getRunPair, HALVES, type RunPair } from '../../session/pair.ts';
import { getPairedFrames } from '../../session/paired-frames.ts';
import { sharedTimeScale } from '../../session/shared-time-scale.ts';
import { sampleRun } from '../../testing/sample-run.ts';
import { computeLayout } from '../../timeline/layout.ts';
import { DEFAULT_DISPLAY } from '../../timeline/plot/drawing.ts';
import { createPlot } from '../../timeline/plot/plot.ts';
import { arrangePair } from './arrange-pair.ts';
import { describeDivergence, nameRun } from './compare-text.ts';
import { openPairedFrame } from './open-paired-frame.ts';

function compare(spec: Partial<RunSpec>, other: Partial<RunSpec>): RunPair {
  const runs = { run: sampleRun(spec), against: sampleRun({ ...spec, ...other }) };
  return getRunPair(runs, { under: false })!;
}

const PAIRS = {
  variants: compare({ variant: 'both-put' }, { variant: 'compare-and-swap' }),
  seeds: compare({}, { seed: 3 }),
  generals: compare(
    { scenario: 'classics/byzantine-generals', variant: 'three-generals', seed: 6 },
    { variant: 'four-generals' },
  ),
  raft: compare(
    { scenario: 'raft/leader-in-the-minority', variant: 'pre-vote', seed: 1 },
    { seed: 2 },
  ),
};
const ROOM = { width: 1280, height: 540 };
const VIEW = { lanes: null, axis: 'story', apart: false } as const;

describe.each(Object.entries(PAIRS))('a comparison of %s', (_name, pair) => {
  const frames = getPairedFrames(pair);
  const layout = arrangePair(pair, ROOM, VIEW);
  const opened = frames.map((frame) => openPairedFrame(pair, frame, layout.width));

  it.each(HALVES)('tells every step of the %s run once, in at most 11 frames', (half) => {
    const told = frames.flatMap(({ sentences }) => sentences.flatMap((one) => one[half] ?? []));
    expect(told.toSorted((a, b) => a.number - b.number)).toEqual(getStorySteps(pair[half]));
    expect(frames.length).toBeLessThanOrEqual(11);
  });

  it.each(HALVES)('has the steps and the evidence of the %s run in a window', (half) => {
    const run = pair[half];
    const events = [...getStorySteps(run).map(({ event }) => event), ...listEvidence(run)];
    const isShown = (event: number): boolean =>
      opened.some(({ [half]: { frame } }) => {
        return event < frame.trace.length && frame.view.from <= run.trace.at(event);
      });
    expect(events.length).toBeGreaterThan(0);
    expect(events.filter((event) => !isShown(event))).toEqual([]);
  });

  it('gives a time one position in both diagrams, whose lanes are 36 px apart', () => {
    for (const parts of opened) {
      const plots = HALVES.map((half) => {
        const { frame, timeScale } = parts[half];
        return createPlot(getTraceIndex(frame.trace, frame.spans), {
          ...layout,
          height: layout.heights[half],
          view: frame.view,
          furniture: 'whole',
          timeScale,
          pairing: { hasAxis: half === 'lower' || !layout.sharesAxis },
        });
      });
      const { from, until } = parts.upper.frame.view;
      const [above, below] = plots.map(({ x }) => [from, (from + until) / 2, until].map(x));
      expect(below).toEqual(above);
      const gaps = plots.flatMap(({ rows }) => rows.slice(1).map(({ y }, n) => y - rows[n]!.y));
      expect(Math.min(...gaps)).toBeGreaterThan(35.99);
    }
  });

  it('says where the runs diverge, without JSON', () => {
    expect(describeDivergence(pair)).toMatch(/^First difference: [^{\\"]+$/);
  });
});

it('tells the steps of two equal runs once', () => {
  const pair = compare({}, {});
  const sentences = getPairedFrames(pair).flatMap((frame) => frame.sentences);
  expect(sentences).toEqual(getStorySteps(pair.upper).map((one) => ({ upper: one, lower: one })));
  expect(describeDivergence(pair)).toBe('The two runs have identical events.');
});

it('stacks few lanes on one axis, and puts many side by side unless the screen is narrow', () => {
  const stacked = { isStacked: true, sharesAxis: true, width: 1280 };
  expect(arrangePair(PAIRS.variants, ROOM, VIEW)).toMatchObject(stacked);
  expect(arrangePair(PAIRS.variants, ROOM, { ...VIEW, apart: true }).sharesAxis).toBe(false);
  expect(arrangePair(PAIRS.raft, ROOM, VIEW)).toMatchObject({ isStacked: false, logs: 0 });
  expect(arrangePair(PAIRS.raft, { ...ROOM, height: 1000 }, VIEW)).toMatchObject(stacked);
  expect(arrangePair(PAIRS.raft, { ...ROOM, width: 390 }, VIEW).isStacked).toBe(true);
});

it('names a run by what tells it from the other', () => {
  expect(nameRun(PAIRS.variants, 'lower')).toBe('compare-and-swap');
  expect(HALVES.map((half) => nameRun(PAIRS.seeds, half))).toEqual(['seed 7', 'seed 3']);
});

it('does not dim the messages that both runs have', () => {
  const { upper, comparison } = PAIRS.generals;
  const timeScale = sharedTimeScale(PAIRS.generals, 'upper', 'story');
  const { arrows } = computeLayout(
    getTraceIndex(upper.trace, upper.spans),
    { ...ROOM, view: fit(timeScale), timeScale, furniture: 'whole', gutter: 80 },
    { ...DEFAULT_DISPLAY, differs: comparison.differsA },
  );
  const shared = arrows.filter(({ sent, until }) => {
    return comparison.differsA[sent] === 0 && comparison.differsA[until] === 0;
  });
  expect(new Set(shared.map(({ weight }) => weight))).toEqual(new Set(['plain']));
});
