import * as fc from 'fast-check';
import { expect, it } from 'vitest';
import { readArrangement } from '../../model/run/arrangement.ts';
import { computeLayout } from '../layout.ts';
import { computeMinHeight, createPlot } from './plot.ts';
import { buildTrace, buildIndex, type EventSpec } from '../testing/build-trace.ts';
import { formatScene } from '../testing/sketch.ts';
import { fit } from '../../model/axis/view.ts';
import { getTimeScale } from '../../model/axis/time-scale.ts';

const traceIndex = buildIndex(talk());
const PLOT = {
  ...({ width: 1000, height: 398, furniture: 'whole', gutter: 100 } as const),
  view: fit(getTimeScale(traceIndex.trace)),
};

it('hides, pins, folds, unfolds and reorders lanes', async () => {
  const text = formatScene(computeLayout(traceIndex, arranged('3p-0-1h-2f-4u')));
  await expect(text).toMatchFileSnapshot('../testdata/lanes.txt');
  const lanes = ['lane S3', 'lane A', 'lane S2', 'lane S4/raft', 'lane S4/jobs'];
  expect(text.match(/^lane [\w/]+/gm)).toEqual(lanes);
});

it('fades a message to a hidden lane, and omits one between two hidden lanes', () => {
  const { arrows, plot } = computeLayout(traceIndex, arranged('0-1h-2h-3-4'));
  expect(plot.hidden).toEqual([1, 2]);
  const [request, reply] = arrows.filter(({ fades }) => fades !== null);
  expect(request).toMatchObject({ fades: 'to', end: 'underway', label: null });
  expect(reply).toMatchObject({ fades: 'from', end: 'head', label: null });
  expect(arrows.map(({ sent }) => traceIndex.trace.type(sent))).not.toContain('among the hidden');
  for (const { points } of [request!, reply!]) {
    const [a, b] = points;
    expect(Math.abs(a!.y - b!.y)).toBeLessThan(30);
  }
});

it('puts each event in its strand’s row, or its node’s if that is not unfolded', () => {
  const apart = createPlot(traceIndex, arranged('0-1-2-3-4u'));
  const jobs = traceIndex.trace.length - 2;
  expect(apart.rowOf(jobs)).toMatchObject({ lane: 4, strand: 'jobs', first: false });
  expect(createPlot(traceIndex, arranged('0-1-2-3-4')).rowOf(jobs)).toMatchObject({ strand: null });
  expect(apart.rowsOf(4).map(({ strand }) => strand)).toEqual(['raft', 'jobs']);
});

it('keeps pinned rows on top when scrolled, and hides the rows behind them', () => {
  const unscrolled = createPlot(traceIndex, arranged('1p-0-2-3-4'));
  const scrolled = createPlot(traceIndex, { ...arranged('1p-0-2-3-4'), scrolled: 130 });
  expect(scrolled.rows[0]!.y).toBe(unscrolled.rows[0]!.y + 130);
  expect(scrolled.rows.map(({ lane }) => lane)).toEqual([1, 3, 4]);
  expect(scrolled.rows.map(({ row }) => row)).toEqual([0, 1, 2]);
  expect(scrolled.rowsOf(0)).toEqual([]);
});

it('keeps rows ordered, separate and inside the plot for any arrangement', async () => {
  const flags = fc.constantFrom('', 'p', 'f', 'u', 'pf', 'h');
  const order = fc.shuffledSubarray([0, 1, 2, 3, 4], { minLength: 5 });
  const text = fc
    .tuple(order, fc.array(flags, { minLength: 5, maxLength: 5 }))
    .map(([lanes, of]) => lanes.map((lane, i) => `${lane}${of[i] ?? ''}`).join('-'));
  await fc.assert(
    fc.property(text, fc.nat(500), (written, more) => {
      const { arrangement } = arranged(written);
      const height = computeMinHeight(traceIndex, arrangement) + more;
      const { rows, area } = createPlot(traceIndex, { ...PLOT, height, arrangement });
      rows.forEach(({ y, half, pinned }, i) => {
        const above = rows[i - 1];
        expect(y - half).toBeGreaterThanOrEqual(area.top);
        expect(y + half).toBeLessThanOrEqual(area.bottom);
        if (above) expect(y - half).toBeGreaterThan(above.y + above.half);
        if (pinned) expect(above?.pinned ?? true).toBe(true);
      });
    }),
    { numRuns: 60 },
  );
});

function arranged(text: string) {
  return { ...PLOT, arrangement: readArrangement(text, traceIndex.trace.nodes.length) };
}

function talk() {
  const ask = (ms: number, node: string, peer: string, type: string): EventSpec[] => [
    { ms, kind: 'send', node, peer, part: 'raft', peerPart: 'raft', type },
  ];
  const got = (ms: number, node: string, peer: string, type: string, cause: number): EventSpec => {
    return { ms, kind: 'deliver', node, peer, part: 'raft', peerPart: 'raft', type, cause };
  };
  return buildTrace(
    ['A', 'S1', 'S2', 'S3', 'S4'],
    [
      ...ask(10, 'A', 'S1', 'ask'),
      got(20, 'S1', 'A', 'ask', 0),
      ...ask(22, 'S1', 'S2', 'among the hidden'),
      got(30, 'S2', 'S1', 'among the hidden', 2),
      ...ask(32, 'S1', 'A', 'answer'),
      got(40, 'A', 'S1', 'answer', 4),
      ...ask(44, 'A', 'S3', 'tell'),
      got(52, 'S3', 'A', 'tell', 6),
      { ms: 55, kind: 'timerFired', node: 'S4', part: 'raft', type: 'election' },
      { ms: 58, kind: 'timerFired', node: 'S4', part: 'jobs', type: 'tick' },
      { ms: 60, kind: 'note', node: 'A', part: 'raft', data: 'over' },
    ],
    ['raft', 'jobs'],
  );
}
