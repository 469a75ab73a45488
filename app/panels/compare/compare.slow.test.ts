/** The frames, the layout and the text of a comparison. */
import { describe, expect, it } from 'vitest';
import type { RunSpec } from '../../../sim-core/spec/spec.ts';
import { fit } from '../../model/axis/view.ts';
import { listEvidence } from '../../model/figure/figure.ts';
import { getStorySteps } from '../../model/figure/steps.ts';
import { getTraceIndex } from '../../model/trace-index/trace-index.ts';
import {
  getPartingTime,
  getRunPair,
  HALVES,
  type HalfName,
  type RunPair,
} from '../../session/compare/pair.ts';
import { getPairedFrames } from '../../session/compare/paired-frames.ts';
import { findSharedView, sharedTimeScale } from '../../session/compare/shared-time-scale.ts';
import { sampleRun } from '../../testing/sample-run.ts';
import { computeLayout } from '../../timeline/layout.ts';
import { DEFAULT_DISPLAY } from '../../timeline/plot/drawing.ts';
import { createPlot } from '../../timeline/plot/plot.ts';
import { STEP_RADIUS } from '../../timeline/marks/steps.ts';
import type { Scene } from '../../timeline/scene.ts';
import { arrangePair, HEADER } from './arrange-pair.ts';
import { nameRun } from './compare-text.ts';
import { describeDivergence } from './describe-divergence.ts';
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
/** What a window of 1280×720 leaves. */
const ROOM = { width: 1280, height: 573 };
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
          pairing: { hasAxis: layout.axes.includes(half), parting: null },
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
    expect(describeDivergence(pair)).toMatch(/^(Only in|In|The \w+ differs?:) [^{\\"]+\.$/);
  });
});

it('tells the steps of two equal runs once', () => {
  const pair = compare({}, {});
  const sentences = getPairedFrames(pair).flatMap((frame) => frame.sentences);
  expect(sentences).toEqual(getStorySteps(pair.upper).map((one) => ({ upper: one, lower: one })));
  expect(describeDivergence(pair)).toBe('The two runs have identical events.');
});

describe('the layout', () => {
  const crowded = compare(
    { scenario: 'rpc/should-you-use-this', variant: 'raft-with-sessions', seed: 1 },
    { seed: 2 },
  );

  it.each([
    [3, PAIRS.variants, false],
    [7, PAIRS.raft, true],
    [13, crowded, true],
  ])('fits two runs of %i lanes on one axis', (lanes, pair, isBeside) => {
    expect(pair.upper.trace.nodes).toHaveLength(lanes);
    const layout = arrangePair(pair, ROOM, VIEW);
    expect(layout).toMatchObject({ isBeside, axes: ['lower'] });
    const headers = isBeside ? 0 : 2 * HEADER.height;
    expect(headers + layout.heights.upper + layout.heights.lower).toBe(ROOM.height);
    const { rows, area } = layOut(pair, 'lower').plot;
    expect(rows.at(-1)!.y + STEP_RADIUS).toBeLessThan(area.bottom);
  });

  it('labels the calls of seven lanes', () => {
    const { bars } = layOut(PAIRS.raft, 'upper');
    expect(bars.length).toBeGreaterThan(0);
    expect(bars.filter(({ label }) => label === null)).toEqual([]);
  });

  it('has the headers above the runs if they fit there', () => {
    expect(arrangePair(PAIRS.raft, { ...ROOM, height: 930 }, VIEW).isBeside).toBe(false);
  });

  it('has the axis between runs that scroll, and two if they scroll apart', () => {
    expect(arrangePair(PAIRS.raft, { width: 390, height: 450 }, VIEW).axes).toEqual(['upper']);
    expect(arrangePair(PAIRS.variants, ROOM, { ...VIEW, apart: true }).axes).toEqual(HALVES);
  });

  it('has no tick under the label of the parting', () => {
    const { plot, ticks } = layOut(PAIRS.generals, 'lower');
    const { left, right } = plot.parting!.label;
    expect(ticks.length).toBeGreaterThan(5);
    expect(ticks.filter(({ x }) => left - 10 < x && x < right + 10)).toEqual([]);
  });

  function layOut(pair: RunPair, half: HalfName): Scene {
    const layout = arrangePair(pair, ROOM, VIEW);
    const timeScale = sharedTimeScale(pair, half, 'story');
    return computeLayout(getTraceIndex(pair[half].trace, pair[half].spans), {
      ...layout,
      height: layout.heights[half],
      view: findSharedView(pair, 'story') ?? fit(timeScale),
      furniture: 'whole',
      timeScale,
      pairing: { hasAxis: half === 'lower', parting: getPartingTime(pair, 'story') },
    });
  }
});

it.each([
  [
    'a verdict',
    PAIRS.generals,
    /^Only in “three generals”: “a loyal commander is obeyed” is false/,
  ],
  ['a result', compare({ variant: 'both-put' }, { seed: 4 }), /^The results differ: in “seed 7”/],
  [
    'a leader',
    compare({ scenario: 'raft/election', variant: 'five', seed: 1 }, { seed: 2 }),
    /^The roles differ: in “seed 1”, S\d .+; in “seed 2”, S\d /,
  ],
  ['a message', compare({ variant: 'both-put' }, { seed: 3 }), /^The timing differs: .+ sent put/],
])('sums up a comparison by %s', (_name, pair, sentence) => {
  expect(describeDivergence(pair)).toMatch(sentence);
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
