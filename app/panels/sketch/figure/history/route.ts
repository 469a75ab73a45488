/**
 * The points of an order in the bars of a history. The order goes back in time only where it must,
 * which a linearizable one never does.
 */
import { getItem } from '../../../../../sim-core/base/checked.ts';
import type { BarMark } from '../../../../timeline/marks/bars.ts';
import type { RouteStop } from '../../../../timeline/marks/placement/order-route.ts';

/** The preferred distances from a bar's start and from the previous point. */
const STEPS = { start: 7, point: 20 } as const;

/** @param bars in the order's sequence */
export function routeOrder(bars: readonly BarMark[]): RouteStop[] {
  const xs = splitIntoRuns(bars).flatMap(spreadPoints);
  return bars.map((bar, index) => {
    const x = getItem(xs, index);
    return { begun: bar.begun, number: index + 1, x, bar, inner: 'bottom', since: null };
  });
}

/** Within a run, no call ends before an earlier one of the order starts. */
function splitIntoRuns(bars: readonly BarMark[]): BarMark[][] {
  const runs: BarMark[][] = [];
  for (const bar of bars) {
    const run = runs.at(-1);
    if (run?.every(({ left }) => left < bar.right)) run.push(bar);
    else runs.push([bar]);
  }
  return runs;
}

/** A point is early in its bar, and leaves each later one its share of the room. */
function spreadPoints(run: readonly BarMark[]): number[] {
  let x = -Infinity;
  return run.map(({ left }, index) => {
    const base = Math.max(x, left);
    const shares = run.slice(index).map(({ right }, later) => (right - base) / (later + 2));
    x = Math.min(Math.max(left + STEPS.start, x + STEPS.point), base + Math.min(...shares));
    return x;
  });
}
