/** Exported images, with and without title and legend. */
import { expect, it } from 'vitest';
import { listSteps } from '../../../model/figure/steps.ts';
import { stripMarkup } from '../../../../sim-core/base/text/strip-markup.ts';
import { layOutStepList } from './image-steps.ts';
import { getRowAssignment } from '../../../timeline/plot/rows.ts';
import { getTraceIndex } from '../../../model/trace-index/trace-index.ts';
import { START, type Player } from '../../../session/player.ts';
import { showStep } from '../../../session/story-steps.ts';
import { describeVerdict } from '../../../model/text/claim-text.ts';
import { sampleRun } from '../../../testing/sample-run.ts';
import { palette } from '../../../model/canvas/palette.ts';
import { createComparisonImage } from './comparison-image.ts';
import { openImageFrames } from './image-frames.ts';
import { createImage } from './image.ts';
import { renderSvg } from './render.ts';
import { placeLegend } from './swatches.ts';

const run = sampleRun({ seed: 1 });
const colors = fallbackPalette();
const BARE = { of: 'run', width: 1280, title: false, steps: false, legend: false } as const;
const FIGURE = { ...BARE, of: 'figure' } as const;
const ON_STORY = { ...START, axis: 'story' } as const;

it('contains the nodes, calls and title as text, and no legend for labelled marks', () => {
  const svg = toSvg({ ...BARE, title: true, legend: true });
  for (const words of ['A', 'server', 'B', 'Put versus update: both update (last write wins)']) {
    expect(svg).toContain(`>${words}</text>`);
  }
  expect(svg).not.toContain('>message</text>');
  expect(svg).toContain(`fingerprint ${run.fingerprint}`);
});

it('shows only the open step, without later steps or the verdict', () => {
  const [first, ...later] = listSteps(run);
  const state = { ...START, ...showStep(run, 1)(START) };
  const frames = openImageFrames(run, null, state, 1280);
  const options = { width: 1280, title: true, steps: true, legend: false, frames };
  const draw = (of: 'screen' | 'figure') =>
    renderSvg(createImage(run, state, { ...options, of }), colors);
  const frame = draw('screen');
  const figure = draw('figure');
  expect(frame).toContain(stripMarkup(first!.text));
  for (const words of [stripMarkup(later.at(-1)!.text), describeVerdict(run.verdicts[0]!)]) {
    expect(figure).toContain(words);
    expect(frame).not.toContain(words);
  }
});

it.each([
  ['locks/lock-order', 'unordered', 2, 'is held by'],
  ['raft/figure-8', 'counts-old-terms', 930, '#1 was t1'],
])('contains the inset of %s', (scenario, variant, seed, words) => {
  const image = createImage(sampleRun({ scenario, variant, seed }), START, BARE);
  expect(renderSvg(image, colors)).toContain(`>${words}</text>`);
});

it('contains the logs beside the lanes', () => {
  const raft = sampleRun({ scenario: 'raft/figure-8', variant: 'counts-old-terms', seed: 930 });
  const svg = renderSvg(createImage({ ...raft, beats: [] }, START, BARE), colors);
  expect(svg).toMatch(/>#\d+<\/text>.*>t\d+<\/text>/s);
});

it('shows the logs as they are at the end of the figure', () => {
  const raft = sampleRun({ scenario: 'raft/stale-read', variant: 'local', seed: 71 });
  const svg = renderSvg(createImage(raft, ON_STORY, FIGURE), colors);
  // The old leader gets the entry only after the partition has healed.
  expect(svg.match(/>(?:&quot;|")2(?:&quot;|")</g)).toHaveLength(2);
});

it('is shorter without title and legend', () => {
  const whole = createImage(run, START, { ...BARE, title: true, legend: true });
  const bare = createImage(run, START, BARE);
  expect(bare.height).toBeLessThan(whole.height - 60);
  expect(toSvg(BARE)).not.toContain('>request</text>');
});

it('shows the visible range or the whole run', () => {
  const state = { ...START, view: { from: 40_000, until: 60_000 } };
  const seen = toSvg({ ...BARE, of: 'screen' }, state);
  expect(seen).toContain('>50 ms</text>');
  expect(seen).not.toContain('>90 ms</text>');
  expect(toSvg(BARE, state)).toContain('>90 ms</text>');
});

it('lists the numbered steps below the figure, unless they are turned off', () => {
  const [last] = listSteps(run).slice(-1);
  const words = stripMarkup(last!.text).split(' ').slice(0, 3).join(' ');
  const [listed, bare] = [true, false].map((steps) => toSvg({ ...FIGURE, steps }, ON_STORY));
  expect(listed).toContain(`>${words}`);
  const countDiscs = (svg = '') => svg.split(`>${last!.number}</text>`).length;
  expect(countDiscs(listed)).toBe(countDiscs(bare) + 1);
});

it('wraps a long step', () => {
  const step = { ...listSteps(run)[0]!, text: 'word '.repeat(40) };
  expect(layOutStepList([step], 400).height).toBeGreaterThan(layOutStepList([step], 4000).height);
});

it('shows the figure wherever the user has scrolled to', () => {
  const scrolled = { ...ON_STORY, view: { from: 0, until: 1000 } };
  expect(toSvg(FIGURE, scrolled)).toBe(toSvg(FIGURE, ON_STORY));
});

it('names the lanes of threads', () => {
  const locks = sampleRun({ scenario: 'locks/lock-order', variant: 'unordered', seed: 2 });
  const svg = renderSvg(createImage({ ...locks, beats: [] }, ON_STORY, FIGURE), colors);
  const threads = getRowAssignment(getTraceIndex(locks.trace, locks.spans), null).specs;
  expect(threads.length).toBeGreaterThan(locks.trace.nodes.length);
  for (const { strand, name } of threads) expect(svg).toContain(`>${strand || name}</text>`);
  expect(svg.split(`>${threads[0]!.name}</text>`)).toHaveLength(2);
});

it('says what is folded', () => {
  const raft = sampleRun({ scenario: 'raft/figure-8', variant: 'counts-old-terms', seed: 930 });
  expect(renderSvg(createImage(raft, ON_STORY, FIGURE), colors)).toMatch(/>\d+ messages folded/);
});

it('draws a comparison with one axis, one legend and one label where the outcomes part', () => {
  const [put, update] = ['both-put', 'both-update'].map((variant) => sampleRun({ variant }));
  const svg = renderSvg(
    createComparisonImage(put!, update!, ON_STORY, { ...FIGURE, legend: true }),
    colors,
  );
  const ticks = svg.match(/>[\d.]+ ms</g)!;
  expect(ticks).toEqual([...new Set(ticks)]);
  for (const text of ['outcomes part here', 'only in this run'])
    expect(svg.split(`>${text}<`)).toHaveLength(2);
});

it('wraps the legend when it does not fit', () => {
  const item = { swatch: [], label: 'request', tone: null } as const;
  const placed = placeLegend(Array(20).fill(item), 400);
  expect(placed.every(({ x }) => x < 400)).toBe(true);
  expect(new Set(placed.map(({ y }) => y)).size).toBeGreaterThan(3);
});

function toSvg(choice: Parameters<typeof createImage>[2], state: Player = START): string {
  return renderSvg(createImage(run, state, choice), colors);
}

/** There is no style sheet in this test, so each colour is its own name. */
function fallbackPalette(): ReturnType<typeof palette> {
  return new Proxy({} as ReturnType<typeof palette>, { get: (_none, name) => String(name) });
}
