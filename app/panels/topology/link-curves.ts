/** Memoized curves between the nodes of a layout. */
import { memoize } from '../../ui/page/memoize.ts';
import type { Layout } from './layout.ts';
import { chooseBend, curveBetween, type LinkCurve } from './curve.ts';

const bends = new WeakMap<Layout, Map<number, number>>();

const curves = new WeakMap<Layout, Map<number, LinkCurve>>();

/**
 * Returns the curve from one lane to another. Both directions bend to the same side, so that they
 * look like one link.
 */
export function getCurve(layout: Layout, lane: number, peer: number): LinkCurve | null {
  const { at, size } = layout;
  const [from, to] = [at[lane], at[peer]];
  if (!from || !to || lane === peer) return null;
  const cache = memoize(curves, layout, () => new Map<number, LinkCurve>());
  return memoize(cache, lane * at.length + peer, () => {
    const bend = getBend(layout, Math.min(lane, peer), Math.max(lane, peer));
    return curveBetween(from, to, size.radius, lane < peer ? bend : -bend);
  });
}

export function getBend(layout: Layout, low: number, high: number): number {
  const { at, size } = layout;
  const cache = memoize(bends, layout, () => new Map<number, number>());
  return memoize(cache, low * at.length + high, () => chooseBend(at, low, high, size.radius));
}
