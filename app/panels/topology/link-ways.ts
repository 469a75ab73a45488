/** Memoized curves between the nodes of a layout. */
import { once } from '../../page/once.ts';
import type { Layout } from './layout.ts';
import { bendOf, wayBetween, type LinkCurve } from './way.ts';

const bends = new WeakMap<Layout, Map<number, number>>();

const ways = new WeakMap<Layout, Map<number, LinkCurve>>();

/** Both directions bend to the same side, so that they look like one link. */
export function wayOf(layout: Layout, lane: number, peer: number): LinkCurve | null {
  const { at, size } = layout;
  const [from, to] = [at[lane], at[peer]];
  if (!from || !to || lane === peer) return null;
  const known = once(ways, layout, () => new Map<number, LinkCurve>());
  return once(known, lane * at.length + peer, () => {
    const bend = bendBetween(layout, Math.min(lane, peer), Math.max(lane, peer));
    return wayBetween(from, to, size.radius, lane < peer ? bend : -bend);
  });
}

export function bendBetween(layout: Layout, low: number, high: number): number {
  const { at, size } = layout;
  const known = once(bends, layout, () => new Map<number, number>());
  return once(known, low * at.length + high, () => bendOf(at, low, high, size.radius));
}
