/** The arrows of a violation. Each leads from a call to one that it must precede. */
import { least, sum } from 'd3-array';
import { getItem } from '../../../../../sim-core/base/checked.ts';
import { between, crossesBox, distanceTo, line } from '../../../../model/canvas/geometry.ts';
import type { Box, Polyline } from '../../../../model/canvas/geometry.ts';
import { labelBox } from '../../../../model/canvas/label-placer.ts';
import type { ArrowMark } from '../../../../timeline/marks/placement/arrow-layout.ts';
import type { BarMark } from '../../../../timeline/marks/bars.ts';
import { PLAIN_ARROW } from '../scene/scene.ts';

/** Where an arrow can leave a bar, as fractions of its width. It enters at the mirrored ones. */
const EXITS = [0.7, 0.9, 0.5, 0.3, 0.1] as const;
/** The height of an arch from a bar to another on its lane. */
const ARCH = 17;
/** The least length of an arrow along a lane, and the least distance between two arrows. */
const MIN_LENGTH = 16;
const SEPARATION = 10;

/** @param bars by call */
export function layOutChain(chain: readonly number[], bars: readonly BarMark[]): ArrowMark[] {
  const arrows: Polyline[] = [];
  for (const [index, call] of chain.slice(1).entries()) {
    const from = getItem(bars, getItem(chain, index));
    const to = getItem(bars, call);
    const others = bars.filter((bar) => bar !== from && bar !== to);
    const paths = from.top === to.top ? listLevelPaths(from, to, bars) : listSlopes(from, to);
    arrows.push(least(paths, (path) => measureObstruction(path, others, arrows))!);
  }
  return arrows.map((points) => ({ ...PLAIN_ARROW, points, weight: 'lit' }));
}

function listSlopes(from: Box, to: Box): Polyline[] {
  const [start, end] = from.top < to.top ? [from.bottom, to.top] : [from.top, to.bottom];
  return EXITS.flatMap((exit) => {
    return EXITS.map((entry) => line(findX(from, exit), start, findX(to, 1 - entry), end));
  });
}

/** The arrow lies on the lane, or else is an arch. The first lane has more room above it. */
function listLevelPaths(from: Box, to: Box, bars: readonly Box[]): Polyline[] {
  const start = findX(from, EXITS[0]);
  const end = findX(to, 1 - EXITS[0]);
  const lean = (Math.sign(end - start) * ARCH) / 2;
  const arches = (bars.some(({ top }) => top < from.top) ? [1, -1] : [-1, 1]).map((side) => {
    const y = side < 0 ? from.top : from.bottom;
    const level = line(start + lean, y + side * ARCH, end - lean, y + side * ARCH);
    return [{ x: start, y }, ...level, { x: end, y }];
  });
  const lane = (from.top + from.bottom) / 2;
  if (to.left - from.right < MIN_LENGTH) return arches;
  return [line(from.right, lane, to.left, lane), ...arches];
}

function findX({ left, right }: Box, fraction: number): number {
  return left + (right - left) * fraction;
}

/** Counts the bars, the labels and the earlier arrows that are in the way. */
function measureObstruction(path: Polyline, bars: readonly BarMark[], arrows: readonly Polyline[]) {
  const forwards = path.toSorted((a, b) => a.x - b.x);
  const crossed = bars.filter((bar) => crossesBox(forwards, bar));
  const labels = crossed.filter(({ label }) => {
    return label !== null && crossesBox(forwards, labelBox(label.text, 'value', label));
  });
  const samples = [0, 0.5, 1].map((part) => between(path[0]!, path.at(-1)!, part));
  const near = sum(samples, (point) => {
    return Number(arrows.some((arrow) => distanceTo(arrow, point) < SEPARATION));
  });
  return crossed.length + 2 * labels.length + near;
}
