/**
 * An estimate of how often arrows cross, before there is an axis. The ends of the arrows are evenly
 * spaced in their order, which is close to what the Elastic axis makes of them.
 */
import type { MessageSpan } from '../../../../sim-core/trace/spans.ts';
import type { Trace } from '../../../../sim-core/trace/trace.ts';
import type { Point } from '../../canvas/geometry.ts';
import type { TraceIndex } from '../../trace-index/trace-index.ts';

export function countCrossings(
  { trace, tracks, trackByPlace }: TraceIndex,
  messages: readonly MessageSpan[],
): number {
  const { place, peer } = trace.data;
  const drawn = tracks.toSorted((a, b) => findRow(trace, a.lane) - findRow(trace, b.lane));
  const rowByTrack = tracks.map((track) => drawn.indexOf(track));
  const getY = (location = 0): number => rowByTrack[trackByPlace[location] ?? 0] ?? 0;
  const ended = messages.filter(({ until }) => until >= 0);
  const times = [...new Set(ended.flatMap(({ sent, until }) => [trace.at(sent), trace.at(until)]))];
  times.sort((a, b) => a - b);
  const lines = ended.map(({ sent, until }): Line => [
    { x: times.indexOf(trace.at(sent)), y: getY(place[sent]) },
    { x: times.indexOf(trace.at(until)), y: getY(peer[sent]) },
  ]);
  return lines.reduce((sum, line, index) => {
    return sum + lines.slice(0, index).filter((other) => isCrossing(line, other)).length;
  }, 0);
}

/** Returns how often the arrows pass a lane that is neither the sender's nor the receiver's. */
export function countPasses({ trace }: TraceIndex, messages: readonly MessageSpan[]): number {
  return messages.reduce((sum, { sent }) => {
    const distance = findRow(trace, trace.lane(sent)) - findRow(trace, trace.peerLane(sent));
    return sum + Math.max(0, Math.abs(distance) - 1);
  }, 0);
}

function findRow({ data }: Trace, lane: number): number {
  return data.laneOrder?.indexOf(lane) ?? lane;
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
