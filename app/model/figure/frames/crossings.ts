/**
 * An estimate of how often arrows cross, before there is an axis. The ends of the arrows are evenly
 * spaced in their order, which is close to what the Story axis makes of them.
 */
import type { MessageSpan } from '../../../../sim-core/trace/spans.ts';
import type { Point } from '../../canvas/geometry.ts';
import type { TraceIndex } from '../../trace-index/trace-index.ts';

export function countCrossings(
  { trace, trackByPlace }: TraceIndex,
  messages: readonly MessageSpan[],
): number {
  const { place, peer } = trace.data;
  const ended = messages.filter(({ until }) => until >= 0);
  const times = [...new Set(ended.flatMap(({ sent, until }) => [trace.at(sent), trace.at(until)]))];
  times.sort((a, b) => a - b);
  const lines = ended.map(({ sent, until }): Line => [
    { x: times.indexOf(trace.at(sent)), y: trackByPlace[place[sent] ?? 0] ?? 0 },
    { x: times.indexOf(trace.at(until)), y: trackByPlace[peer[sent] ?? 0] ?? 0 },
  ]);
  return lines.reduce((sum, line, index) => {
    return sum + lines.slice(0, index).filter((other) => isCrossing(line, other)).length;
  }, 0);
}

/** Returns how often the arrows pass a lane that is neither the sender's nor the receiver's. */
export function countPasses({ trace }: TraceIndex, messages: readonly MessageSpan[]): number {
  return messages.reduce((sum, { sent }) => {
    return sum + Math.max(0, Math.abs(trace.lane(sent) - trace.peerLane(sent)) - 1);
  }, 0);
}

type Line = readonly [Point, Point];

function isCrossing(one: Line, other: Line): boolean {
  return separates(one, other) && separates(other, one);
}

/** True if the ends of the second line are on opposite sides of the first. */
function separates([a, b]: Line, [c, d]: Line): boolean {
  const side = ({ x, y }: Point): number => (b.x - a.x) * (y - a.y) - (b.y - a.y) * (x - a.x);
  return side(c) * side(d) < 0;
}
