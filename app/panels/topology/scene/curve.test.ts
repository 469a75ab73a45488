import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { distance } from '../../../model/canvas/geometry.ts';
import { computeTraffic } from './scene.ts';
import { getRun, worldAt } from './testing/world.ts';
import { NEARLY, pointOn, getProgress, curveBetween } from './curve.ts';
import { getBend, getCurve } from './link-curves.ts';

const BODY = { radius: 20, stretch: 0, facing: 'below' } as const;
const RUNS = [
  getRun('store/put-versus-update', 'both-update'),
  getRun('raft/leader-in-the-minority', 'keeps-on'),
];

describe('a message', () => {
  it('advances monotonically from rim to rim', async () => {
    await fc.assert(
      fc.property(fc.constantFrom(...RUNS), fc.nat(), fc.nat(), fc.nat(), (run, n, a, b) => {
        const { trace, spans } = run;
        const span = spans.messages[n % spans.messages.length]!;
        const from = trace.at(span.from);
        const until = span.until < 0 ? trace.ends : trace.at(span.until);
        const early = from + (a % (until - from + 1));
        const late = from + (b % (until - from + 1));
        const share = (at: number) => getProgress(trace, span, at, () => 0.4);
        expect(share(Math.min(early, late))).toBeLessThanOrEqual(share(Math.max(early, late)));
        expect(share(until)).toBe({ delivered: 1, lost: 0.4, underway: NEARLY }[span.fate]);
        if (from < until) expect(share(from)).toBe(0);
      }),
      { numRuns: 200 },
    );
  });

  it('moves in proportion to the time between two events', () => {
    const { trace, spans } = RUNS[0]!;
    const span = spans.messages.find(({ fate, delays }) => fate === 'delivered' && !delays[0])!;
    const from = trace.at(span.from);
    const until = trace.at(span.until);
    expect(getProgress(trace, span, from + (until - from) / 4, () => 0)).toBeCloseTo(0.25);
  });

  it('is shown where it arrived while the playhead is at its delivery', () => {
    const run = RUNS[0]!;
    const event = run.spans.messages.find(({ fate }) => fate === 'delivered')!.until;
    const { messages } = computeTraffic(worldAt(run, event), run.trace.at(event));
    expect(messages.some(({ fraction }) => fraction === 1)).toBe(true);
  });
});

describe('a curve', () => {
  const a = { x: 100, y: 100, ...BODY };
  const b = { x: 400, y: 100, ...BODY };

  it('keeps opposite directions apart', () => {
    const there = curveBetween(a, b, 0);
    const back = curveBetween(b, a, 0);
    expect(distance(pointOn(there, 0.5), pointOn(back, 0.5))).toBeGreaterThanOrEqual(6);
  });

  it('starts and ends outside the nodes', () => {
    const { start, end } = curveBetween(a, b, 0.3);
    expect(Math.min(distance(start, a), distance(end, b))).toBeGreaterThan(20);
  });

  it('is straight unless it has to bend around a third node', () => {
    const room = { width: 500, height: 400 };
    const layOut = (y: number) => ({ room, dividers: [], at: [a, b, { x: 250, y, ...BODY }] });
    expect(getBend(layOut(300), 0, 1)).toBe(0);
    const middle = pointOn(getCurve(layOut(104), 0, 1)!, 0.5);
    expect(distance(middle, { x: 250, y: 104 })).toBeGreaterThan(20);
  });
});
