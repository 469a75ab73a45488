/** Search for the first moment in a run at which two majorities are disjoint. */
import type { Trace } from '../../../sim-core/trace/trace.ts';
import { once } from '../../page/once.ts';
import { slotsOf } from '../../survey/logs/members.ts';
import { majoritiesAt } from './majorities-at.ts';
import { hasApart } from './majority-words.ts';

/** Only the start of a long run is searched, so that the panel opens quickly. */
const MOST_STEPS = 2000;

const known = new WeakMap<Trace, number | null>();

/** Returns the event, or null if there is none. */
export function firstApart(trace: Trace): number | null {
  return once(known, trace, () => {
    const { node, slot, step } = trace.data.states;
    const lanes = new Set(slotsOf(trace).map((place) => node[place]));
    const steps = [...new Set(step.filter((_, row) => lanes.has(node[slot[row] ?? 0])))];
    const isApart = (event: number) => hasApart(majoritiesAt(trace, event));
    return steps.slice(0, MOST_STEPS).find(isApart) ?? null;
  });
}
