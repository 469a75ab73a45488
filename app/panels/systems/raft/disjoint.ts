/** Search for the first moment in a run at which two majorities are disjoint. */
import type { Trace } from '../../../../sim-core/trace/trace.ts';
import { memoize } from '../../../ui/page/memoize.ts';
import { findConfigurationSlots } from '../../../model/trace-index/logs/members.ts';
import { computeMajorities } from './majorities-at.ts';
import { hasDisjointMajorities } from './majority-text.ts';

/** Only the start of a long run is searched, so that the panel opens quickly. */
const MAX_STEPS = 2000;

const cache = new WeakMap<Trace, number | null>();

/** Returns the event, or null if there is none. */
export function findFirstDisjoint(trace: Trace): number | null {
  return memoize(cache, trace, () => {
    const { node, slot, step } = trace.data.states;
    const lanes = new Set(findConfigurationSlots(trace).map((place) => node[place]));
    const steps = [...new Set(step.filter((_, row) => lanes.has(node[slot[row] ?? 0])))];
    const isDisjoint = (event: number) => hasDisjointMajorities(computeMajorities(trace, event));
    return steps.slice(0, MAX_STEPS).find(isDisjoint) ?? null;
  });
}
