/** Colours of a job ring's members. The cluster, the timeline and the state use the same ones. */
import type { Trace } from '../../../sim-core/trace/trace.ts';

/** Neighbours in this order differ most. */
const COLORS = [0, 3, 2, 1, 5, 4] as const;

/** Returns the number of a term colour, for `termColors` or `data-term`. */
export function getMemberColor({ nodes }: Pick<Trace, 'nodes'>, lane: number): number {
  const earlier = nodes.slice(0, lane).filter(({ group }) => group === nodes[lane]?.group);
  return COLORS[earlier.length % COLORS.length] ?? 0;
}
