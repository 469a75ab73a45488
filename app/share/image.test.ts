/** Exported images, with and without title and legend. */
import { expect, it } from 'vitest';
import { START } from '../session/player.ts';
import { sampleRun } from '../testing/sample-run.ts';
import { palette } from '../canvas/palette.ts';
import { createImage } from './image.ts';
import { renderSvg } from './render.ts';
import { placeLegend } from './swatches.ts';

const run = sampleRun({ seed: 1 });
const colors = fallbackPalette();
const BARE = { of: 'run', title: false, legend: false } as const;

it('contains the nodes, calls, title and legend as text', () => {
  const svg = toSvg({ of: 'run', title: true, legend: true });
  for (const words of ['A', 'server', 'B', 'Put versus update: both update', 'message', 'reply']) {
    expect(svg).toContain(`>${words}</text>`);
  }
  expect(svg).toContain(`fingerprint ${run.fingerprint}`);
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

it('is shorter without title and legend', () => {
  const whole = createImage(run, START, { of: 'run', title: true, legend: true });
  const bare = createImage(run, START, { of: 'run', title: false, legend: false });
  expect(bare.height).toBeLessThan(whole.height - 60);
  expect(toSvg({ of: 'run', title: false, legend: false })).not.toContain('>request</text>');
});

it('shows the visible range or the whole run', () => {
  const state = { ...START, view: { from: 40_000, until: 60_000 } };
  const seen = toSvg({ of: 'screen', title: false, legend: false }, state);
  expect(seen).toContain('>50 ms</text>');
  expect(seen).not.toContain('>90 ms</text>');
  expect(toSvg({ of: 'run', title: false, legend: false }, state)).toContain('>90 ms</text>');
});

it('wraps the legend when it does not fit', () => {
  const item = { kind: 'request', label: 'request', tone: null } as const;
  const placed = placeLegend(Array(20).fill(item), 400);
  expect(placed.every(({ x }) => x < 400)).toBe(true);
  expect(new Set(placed.map(({ y }) => y)).size).toBeGreaterThan(3);
});

function toSvg(choice: Parameters<typeof createImage>[2], state = START): string {
  return renderSvg(createImage(run, state, choice), colors);
}

/** There is no style sheet in this test, so each colour is its own name. */
function fallbackPalette(): ReturnType<typeof palette> {
  return new Proxy({} as ReturnType<typeof palette>, { get: (_none, name) => String(name) });
}
