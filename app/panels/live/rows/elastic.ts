/**
 * The time scale of a lesson's live timeline. A timeout can last a thousand times longer than a
 * message, so a wait between two drawn events takes only the logarithm of its length. A position
 * depends only on earlier events, and so the axis grows smoothly while the run plays.
 */
import { bisectRight, cumsum, median } from 'd3-array';
import { bisect } from '../../../../sim-core/base/lists.ts';
import type { Trace } from '../../../../sim-core/trace/trace.ts';
import type { TimeScale } from '../../../model/axis/axis.ts';
import type { TraceIndex } from '../../../model/trace-index/trace-index.ts';

/** The number of messages whose latency sets the scale. Later messages must not change it. */
const SAMPLE = 9;
/** A wait grows by this many round trips each time that it is e times as long. */
const SLOPE = 0.5;

/** Returns the time of a round trip, or 0 if no message takes any time. */
export function measureRoundTrip({ trace, spans }: TraceIndex): number {
  const latencies = spans.messages
    .slice(0, SAMPLE)
    .map(({ sent, until, due = NaN }) => (until < 0 ? due : trace.at(until)) - trace.at(sent));
  return 2 * (median(latencies) ?? 0);
}

/**
 * @param times those of the drawn events
 * @param unit a wait up to this long keeps its length
 */
export function createElasticScale(
  trace: Trace,
  times: readonly number[],
  unit: number,
): TimeScale {
  const shrink = (wait: number) =>
    wait > unit ? unit * (1 + SLOPE * Math.log(wait / unit)) : wait;
  const grow = (length: number) =>
    length > unit ? unit * Math.exp((length / unit - 1) / SLOPE) : length;
  const knots = [...new Set([0, ...times])].sort((a, b) => a - b);
  const places = cumsum(knots, (at, index) => shrink(at - (knots[index - 1] ?? 0)));
  const toAxis = (at: number): number => {
    const knot = bisectRight(knots, at, 1) - 1;
    return places[knot]! + shrink(at - knots[knot]!);
  };
  const position = (event: number): number => toAxis(trace.data.at[event] ?? trace.ends);
  return {
    axis: 'warped',
    ends: trace.ends,
    breaks: [],
    minSpan: unit,
    toAxis,
    at(place) {
      const knot = bisectRight(places, place, 1) - 1;
      return knots[knot]! + grow(place - places[knot]!);
    },
    position,
    firstEvent: (place) => bisect(trace.length, (event) => position(event) < place),
  };
}
