import { expect, it } from 'vitest';
import type { DisplayVerdict } from '../model/text/tone.ts';
import { lightCone } from '../../sim-core/trace/causality.ts';
import { computeSpans } from '../../sim-core/trace/spans.ts';
import { openTrace } from '../../sim-core/trace/trace.ts';
import { hitTest } from './hit.ts';
import { computeLayout } from './layout.ts';
import { DEFAULT_DISPLAY } from './plot/drawing.ts';
import { buildLegend } from './legend.ts';
import { getTimeScale } from '../model/axis/time-scale.ts';
import { labelBox } from '../model/canvas/label-placer.ts';
import { computeMinHeight } from './plot/plot.ts';
import { calls } from './testing/calls.ts';
import { buildTrace, buildIndex, type EventSpec } from './testing/build-trace.ts';
import { formatScene } from './testing/sketch.ts';
import { repeatTrace, syntheticTrace } from './testing/synthetic.ts';
import { allFaults } from './testing/all-faults.ts';
import { getTraceIndex, type TraceIndex } from '../model/trace-index/trace-index.ts';
import { fit, type TimeView } from '../model/axis/view.ts';

const NO_BOX = { left: Infinity, right: -Infinity } as const;

const PLOT = { width: 1140, height: 394, furniture: 'whole', gutter: 100 } as const;

it('lays out calls, a reply, a duplicate, a partition loss and an unknown outcome', async () => {
  await expect(formatScene(scene())).toMatchFileSnapshot('testdata/calls.txt');
});

it('leaves a gap in a crashed node’s lane and labels network faults', async () => {
  const drawn = scene(buildIndex(allFaults()));
  await expect(formatScene(drawn)).toMatchFileSnapshot('testdata/troubles.txt');
  expect(buildLegend(drawn).map(({ label }) => label)).toEqual([
    'message',
    'lost',
    'connection reset',
    'reconnected',
    'cut links',
    'crash',
    'restart',
    'paused',
    'clock or disk changed',
    'network change',
    'event',
    'start',
  ]);
});

it('dims what two runs share after they diverge, but not their common past', () => {
  const traceIndex = buildIndex(calls());
  const { trace } = traceIndex;
  const sends = scene(traceIndex).arrows.map(({ sent }) => sent);
  const [first = 0, , third = 0] = sends;
  const differs = Uint8Array.from({ length: trace.length }, (_none, at) => Number(at === third));
  const weights = (hasPrevious: boolean) => {
    const previous = hasPrevious ? { trace, spans: computeSpans(trace), differs } : null;
    const { arrows } = computeLayout(traceIndex, plotOptions(traceIndex), {
      ...DEFAULT_DISPLAY,
      differs,
      previousRun: previous,
    });
    return [first, sends.at(-1)].map((one) => arrows.find(({ sent }) => sent === one)?.weight);
  };
  expect(weights(true)).toEqual(['plain', 'dim']);
  // Two compared runs are read side by side, so nothing of them is dimmed.
  expect(weights(false)).toEqual(['plain', 'plain']);
});

it('dims messages that the lesson does not name, unless they are a witness', () => {
  const traceIndex = buildIndex(calls());
  const options = { messages: ['put', 'get'] };
  const replies = (witness: readonly number[]) => {
    const { arrows } = computeLayout(traceIndex, plotOptions(traceIndex), {
      ...DEFAULT_DISPLAY,
      options,
      witness,
    });
    const background = arrows.filter(({ isBackground }) => isBackground);
    return background.map(({ sent, label }) => [traceIndex.trace.type(sent), label]);
  };
  expect(replies([])).toEqual([['reply', null]]);
  expect(replies([6])).toEqual([]);
});

it('de-emphasises messages between servers when there are clients', () => {
  const vote = { kind: 'send', node: 'S1', peer: 'S2', type: 'RequestVote' } as const;
  const ask = { kind: 'send', node: 'A', peer: 'S1', type: 'ClientRequest' } as const;
  const quiet = (nodes: readonly string[], ...events: readonly EventSpec[]): readonly boolean[] =>
    scene(buildIndex(buildTrace(nodes, events))).arrows.map((arrow) => arrow.quiet);
  const end = { ms: 9, kind: 'note', node: 'S1', data: 'over' } as const;
  expect(quiet(['A', 'S1', 'S2'], { ms: 1, ...vote }, { ms: 2, ...ask }, end)).toEqual([
    true,
    false,
  ]);
  expect(quiet(['S1', 'S2'], { ms: 1, ...vote }, end)).toEqual([false]);
});

it('labels a recording’s state above its box if timers fill the box', () => {
  const beats = Array.from({ length: 60 }, (_, i) => {
    return {
      ms: 2 * i,
      kind: 'timerFired',
      node: 'S1',
      type: 'heartbeat',
      state: 'leader',
    } as const;
  });
  const { bands } = scene(buildIndex(buildTrace(['S1', 'S2'], beats)));
  expect(bands.map(({ label, top }) => label && [label.text, label.y < top])).toEqual([
    ['leader', true],
  ]);
});

it('keeps a fault’s label clear of the next fault in its row', () => {
  const notes = Array.from({ length: 20 }, (_, i) => {
    return { ms: 20 + 10 * i, kind: 'note', node: 'S1', data: 'on' } as const;
  });
  const { faults } = scene(
    buildIndex(
      buildTrace(
        ['S1', 'S2'],
        [
          ...notes.slice(0, 10),
          { ms: 111, kind: 'clog', data: { to: 'S2' } },
          { ms: 112, kind: 'unclog', data: { to: 'S2' } },
          { ms: 113, kind: 'weather', data: { rules: [{ type: 'loss' }] } },
          ...notes.slice(10),
        ],
      ),
    ),
  );
  const [clog, weather] = faults;
  expect(clog!.top).toBe(weather!.top);
  expect(clog!.label).toMatchObject({ text: 'clogged → S2', align: 'right' });
});

it('hit-tests network faults and crashes', () => {
  const traceIndex = buildIndex(allFaults());
  const drawn = scene(traceIndex);
  for (const { event, left, right, top, bottom } of drawn.faults) {
    const middle = { x: (left + right) / 2, y: (top + bottom) / 2 };
    expect(hitTest(drawn, middle)).toEqual({ on: 'event', event });
  }
  const crash = drawn.dots.find(({ shape }) => shape === 'crash')!;
  expect(hitTest(drawn, crash)).toEqual({ on: 'event', event: crash.events[0] });
  expect(traceIndex.trace.kind(crash.events[0]!)).toBe('crash');
});

it('tints the cone of an event, and dims what is concurrent with it', async () => {
  const traceIndex = buildIndex(calls());
  const event = 7;
  const cone = lightCone(traceIndex.trace, event);
  const display = { ...DEFAULT_DISPLAY, selection: event, cone };
  const text = formatScene(computeLayout(traceIndex, plotOptions(traceIndex), display));
  await expect(text).toMatchFileSnapshot('testdata/cone.txt');
  expect(text).toMatch(/^ring selection .* #7$/m);
});

it('rings a witness, and marks violated and holding claims on the axis', () => {
  const traceIndex = buildIndex(calls());
  const never = { kind: 'never', sentence: 'It was lost.', premises: 1 } as const;
  const holds = { ...never, outcome: 'holds', tone: 'holds', witness: [8] } as const;
  const verdicts = [
    { ...never, claim: 'nothing-lost', outcome: 'violated', tone: 'violated', witness: [3, 13] },
    { ...holds, claim: 'store-is-right', kind: 'always' },
    { ...holds, claim: 'it-came-to-that', kind: 'eventually' },
  ] as const;
  const display = { ...DEFAULT_DISPLAY, verdicts, witness: [3, 13], tone: 'violated' } as const;
  const {
    rings,
    verdicts: marks,
    arrows,
  } = computeLayout(traceIndex, plotOptions(traceIndex), display);
  expect(rings.map(({ event }) => event)).toEqual([3, 13]);
  expect(rings.map(({ tone }) => tone)).toEqual(['violated', 'violated']);
  expect(marks.map(({ claim }) => claim)).toEqual(['store-is-right', 'nothing-lost']);
  expect(marks[1]?.x).toBeCloseTo(rings[1]?.x ?? 0);
  // A loss is ringed at the end of its arrow, not on the receiver's lane.
  expect(rings[1]).toMatchObject(arrows.find(({ end }) => end === 'lost')?.points.at(-1) ?? {});
});

it('draws one named verdict mark per tone and position, within the axis', () => {
  const traceIndex = buildIndex(calls());
  const at = { kind: 'always', sentence: '', premises: 1, witness: [traceIndex.trace.length - 1] };
  const bad = { ...at, outcome: 'violated', tone: 'violated' } as const;
  const verdicts = [
    { ...bad, claim: 'first-law' },
    { ...bad, claim: 'second-law' },
    { ...at, claim: 'third-law', outcome: 'holds', tone: 'holds' },
  ] as DisplayVerdict[];
  const display = { ...DEFAULT_DISPLAY, verdicts };
  for (const width of [1140, 390]) {
    const { verdicts: marks, plot } = computeLayout(
      traceIndex,
      { ...plotOptions(traceIndex), width },
      display,
    );
    const names = marks.map(({ label }) => label?.text);
    expect(names).toEqual(['third law', 'first law · second law']);
    for (const { x } of marks) expect(x).toBeLessThanOrEqual(plot.area.right - 7);
  }
});

it('places no verdict label over another verdict’s mark', () => {
  const traceIndex = buildIndex(calls());
  const at = {
    kind: 'always',
    sentence: '',
    premises: 1,
    outcome: 'violated',
    tone: 'violated',
  } as const;
  const claims = ['a-law-that-has-a-long-name', 'a-second-law-with-such-a-name', 'third-law'];
  for (const width of [1140, 700, 390]) {
    for (let event = 3; event < traceIndex.trace.length; event++) {
      const verdicts = claims.map((claim, i) => {
        return { ...at, claim, witness: [i === 2 ? 3 : event] };
      });
      const display = { ...DEFAULT_DISPLAY, verdicts };
      const { verdicts: marks } = computeLayout(
        traceIndex,
        { ...plotOptions(traceIndex), width },
        display,
      );
      for (const { x, label } of marks) {
        const { left, right } = label ? labelBox(label.text, 'words', label) : NO_BOX;
        const under = marks.filter((other) => left <= other.x && other.x <= right);
        expect(under.filter((other) => other.x !== x)).toEqual([]);
      }
    }
  }
});

it('shows all lanes and the axis in a short plot', () => {
  const traceIndex = buildIndex(calls());
  const height = computeMinHeight(traceIndex);
  const { plot, ticks } = computeLayout(traceIndex, {
    ...plotOptions(traceIndex),
    height,
  });
  expect(ticks.length).toBeGreaterThan(2);
  expect((plot.axis ?? 0) + 20).toBeLessThan(height);
  const [first, second] = plot.rows;
  expect(second!.y - first!.y).toBeGreaterThan(2 * plot.half);
});

it('ends a message lost to a partition on the sender’s side of it', () => {
  const { arrows, partitions } = scene();
  const lost = arrows.find(({ end }) => end === 'lost')?.points.at(-1);
  expect(lost?.y).toBeLessThan(partitions[0]?.top ?? 0);
  expect(lost?.y).toBeGreaterThan((partitions[0]?.top ?? 0) - 8);
});

it('ends a lost message at the partition that was active at the time', () => {
  const isolate = (ms: number, node: string): EventSpec => {
    return { ms, kind: 'partition', data: { type: 'isolate', node } };
  };
  const trace = buildTrace(
    ['S1', 'S2', 'S3', 'S4'],
    [
      isolate(0, 'S1'),
      { ms: 10, kind: 'heal' },
      isolate(20, 'S4'),
      { ms: 30, kind: 'send', node: 'S1', peer: 'S4', type: 'ask' },
      { ms: 40, kind: 'lose', node: 'S4', peer: 'S1', type: 'ask', cause: 3, why: 'partition' },
      { ms: 50, kind: 'note', data: 'the end' },
    ],
  );
  const { arrows, plot } = scene(buildIndex(trace));
  const [, , third, fourth] = plot.rows;
  const end = arrows[0]?.points.at(-1)?.y;
  expect(end).toBeGreaterThan(third!.y);
  expect(end).toBeLessThan(fourth!.y);
});

it('keeps the stub of an undelivered message clear of a partition', () => {
  const trace = buildTrace(
    ['S1', 'S2', 'S3', 'S4'],
    [
      { ms: 0, kind: 'partition', data: { type: 'isolate', node: 'S4' } },
      { ms: 30, kind: 'send', node: 'S3', peer: 'S4', type: 'ask' },
      { ms: 50, kind: 'note', data: 'the end' },
    ],
  );
  const { arrows, partitions } = scene(buildIndex(trace));
  expect(partitions[0]!.top - arrows[0]!.points.at(-1)!.y).toBeGreaterThan(10);
});

it('draws a delayed message waiting just short of its receiver', () => {
  const message = { type: 'ask', node: 'A', peer: 'server' };
  const back = { type: 'ask', node: 'server', peer: 'A', cause: 0 };
  const trace = buildTrace(
    ['A', 'server'],
    [
      { ms: 0, kind: 'send', ...message },
      { ms: 10, kind: 'delay', ...back, why: 'retransmission' },
      { ms: 60, kind: 'deliver', ...back },
    ],
  );
  const [arrow] = scene(buildIndex(trace)).arrows;
  const [sent, held, delivered] = arrow?.points ?? [];
  expect(arrow?.delays).toEqual([held]);
  expect(arrow?.reason?.text).toBe('resent');
  expect(sent?.y).toBeLessThan(held?.y ?? 0);
  expect(held?.y).toBeLessThan(delivered?.y ?? 0);
});

it('never overlaps two labels', () => {
  const { arrows } = scene(getTraceIndex(...synthetic(120)));
  const labels = arrows.flatMap(({ label }) => label ?? []);
  const spots = labels.map(({ x, y }) => ({ x, y }));
  expect(labels.length).toBeGreaterThan(0);
  for (const [i, a] of spots.entries()) {
    for (const b of spots.slice(i + 1)) expect(Math.hypot(a.x - b.x, a.y - b.y)).toBeGreaterThan(8);
  }
});

it('draws density profiles for too many events, and reports what it omitted', () => {
  const traceIndex = getTraceIndex(...synthetic(20_000));
  const crowded = scene(traceIndex);
  expect(crowded.dots).toEqual([]);
  expect(crowded.profiles).toHaveLength(7);
  expect(crowded.arrows.length).toBeLessThanOrEqual(120);
  expect(crowded.leftOut).toMatch(
    /^[\d,]+ messages folded: .* density profiles; .* and [\d,]+ messages are not drawn: zoom in$/,
  );
  const near = scene(traceIndex, { from: 100_000, until: 110_000 });
  expect(near.profiles).toEqual([]);
  expect(near.leftOut).toBe('');
});

it('still draws the selected message when most messages are omitted', () => {
  const traceIndex = getTraceIndex(...synthetic(20_000));
  const shortest = traceIndex.spans.messages.findIndex(({ sent, until }) => {
    return until >= 0 && traceIndex.trace.at(until) - traceIndex.trace.at(sent) < 1100;
  });
  const event = traceIndex.spans.messages[shortest]?.sent ?? -1;
  const display = { ...DEFAULT_DISPLAY, selection: event };
  const { arrows, dots, rings } = computeLayout(traceIndex, plotOptions(traceIndex), display);
  expect(arrows.map(({ message }) => message)).toContain(shortest);
  expect(dots.map(({ events }) => events)).toEqual([[event]]);
  expect(rings).toHaveLength(1);
});

it('keeps every stroke near the plot at any zoom', () => {
  const traceIndex = buildIndex(calls());
  const { arrows, bars, partitions, bands } = scene(traceIndex, { from: 52_000, until: 52_020 });
  const strokes = [...arrows.flatMap(({ points }) => points.map(({ x }) => x))];
  for (const { left, right } of [...bars, ...partitions, ...bands]) strokes.push(left, right);
  expect(Math.min(...strokes)).toBeGreaterThan(0);
  expect(Math.max(...strokes)).toBeLessThan(1200);
});

it('lists exactly the visible marks in the legend', () => {
  expect(buildLegend(scene()).map(({ label }) => label)).toEqual([
    'message',
    'reply',
    'lost',
    'duplicate',
    'partition',
    'call succeeded',
    'outcome unknown',
    'event',
    'start',
  ]);
  const early = scene(buildIndex(calls()), { from: 11_000, until: 19_000 });
  expect(buildLegend(early).map(({ kind }) => kind)).toEqual(['request', 'copy', 'ok']);
});

it('does work proportional to the visible events, not to the length of the run', () => {
  const countReads = (events: number): number => {
    let reads = 0;
    const counted = (target) => new Proxy(target, { get: (_, key) => (reads++, target[key]) });
    const [trace, spans] = synthetic(events);
    const lists = { messages: counted(spans.messages), operations: counted(spans.operations) };
    const traceIndex = getTraceIndex(counted(trace), { ...spans, ...lists });
    // The first layout fills the run's caches.
    scene(traceIndex, { from: 200_000, until: 260_000 });
    reads = 0;
    scene(traceIndex, { from: 201_000, until: 261_000 });
    return reads;
  };
  expect(countReads(100_000)).toBeLessThan(1.5 * countReads(10_000));
});

it('reports what it omitted from 100,000 events', async () => {
  const { leftOut, profiles, arrows, bars } = scene(getTraceIndex(...synthetic(100_000)));
  const counts = `${profiles.length} profiles, ${arrows.length} arrows, ${bars.length} bars`;
  await expect(`${leftOut}\n${counts}\n`).toMatchFileSnapshot('testdata/dense.txt');
});

function scene(traceIndex: TraceIndex = buildIndex(calls()), view?: TimeView) {
  return computeLayout(traceIndex, plotOptions(traceIndex, view));
}

function plotOptions({ trace }: TraceIndex, view: TimeView = fit(getTimeScale(trace))) {
  return { ...PLOT, view };
}

function synthetic(events: number): Parameters<typeof getTraceIndex> {
  const once = syntheticTrace({ events: Math.min(events, 5000), nodes: 7 });
  const trace = openTrace(events > 5000 ? repeatTrace(once, events / 5000) : once);
  return [trace, computeSpans(trace)];
}
