/** Memoized curves between the nodes of a layout. A curve bends around whatever is in its way. */
import type { Box, Point } from '../../../model/canvas/geometry.ts';
import { memoize } from '../../../ui/page/memoize.ts';
import { curveBetween, pointOn, type LinkCurve } from './curve.ts';
import { findBand, findEnds, limit, listControls, listDividerBoxes } from './seats.ts';
import type { Body, Layout } from './seats.ts';

const bends = new WeakMap<Layout, Map<number, number>>();

const curves = new WeakMap<Layout, Map<number, LinkCurve>>();

export function getCurve(layout: Layout, lane: number, peer: number): LinkCurve | null {
  const { at } = layout;
  if (!at[lane] || !at[peer] || lane === peer) return null;
  const cache = memoize(curves, layout, () => new Map<number, LinkCurve>());
  return memoize(cache, lane * at.length + peer, () => {
    const [from, to] = findEnds(layout, lane, peer);
    const curve = curveBetween(from, to, getBend(layout, lane, peer));
    // In a low band, the usual gap to the sender would reach beyond the partition.
    const { top, bottom } = findBand(layout, from);
    return { ...curve, start: { ...curve.start, y: limit(curve.start.y, top + 2, bottom - 2) } };
  });
}

/** Both directions bend to the same side, so that they look like one link. */
export function getBend(layout: Layout, lane: number, peer: number): number {
  if (lane > peer) return -getBend(layout, peer, lane);
  const { at, isSliding } = layout;
  if (isSliding || at.length > MAX_NODES_WITH_BENDS) return 0;
  const cache = memoize(bends, layout, () => new Map<number, number>());
  return memoize(cache, lane * at.length + peer, () =>
    chooseBend(layout, ...findEnds(layout, lane, peer)),
  );
}

/** Bends to try, smallest first. */
const BENDS = [0, 0.16, -0.16, 0.3, -0.3, 0.45, -0.45, 0.7, -0.7] as const;
const SAMPLES = Array.from({ length: 41 }, (_, index) => index / 40);
const MAX_NODES_WITH_BENDS = 16;
/** The room that a passing message needs. */
const CLEARANCE = 8;

/**
 * Returns the bend that touches the least. A curve never leaves its sender's and its receiver's
 * sides, and it ends at the first partition.
 */
function chooseBend(layout: Layout, from: Body, to: Body): number {
  const others = layout.at.filter((body) => body !== from && body !== to && body.radius > 0);
  const passesEnd = from.isShared || to.isShared;
  const obstacles = [...listControls(layout), ...(passesEnd ? listDividerBoxes(layout) : [])];
  const near = findBand(layout, from);
  const far = findBand(layout, to);
  const area = {
    left: Math.min(near.left, far.left),
    right: layout.room.width,
    top: Math.min(near.top, far.top),
    bottom: Math.max(near.bottom, far.bottom),
  };
  const isTouching = (point: Point): boolean =>
    obstacles.some((box) => measureGap(box, point) < CLEARANCE) ||
    others.some(({ x, y, radius, stretch }) => {
      const across = Math.max(0, Math.abs(point.x - x) - stretch);
      return Math.hypot(across, point.y - y) < radius + CLEARANCE;
    });
  const costs = BENDS.map((bend) => {
    const curve = curveBetween(from, to, bend);
    const points = SAMPLES.map((fraction) => pointOn(curve, fraction));
    if (bend !== 0 && points.some((point) => measureGap(area, point) > -CLEARANCE)) return Infinity;
    return points.filter(isTouching).length + 2 * Math.abs(bend);
  });
  return BENDS[costs.indexOf(Math.min(...costs))] ?? 0;
}

/** Negative inside the box. */
function measureGap({ left, right, top, bottom }: Box, { x, y }: Point): number {
  return Math.max(left - x, x - right, top - y, y - bottom);
}
