/** Wait-for graph at one moment of a run. */
import { WaitForGraph } from '../../../sim-core/checkers/waiting/wait-for.ts';
import type { Trace } from '../../../sim-core/trace/trace.ts';
import { memoize } from '../../ui/page/memoize.ts';

/** @param until the last event to include */
export function buildWaitGraph(trace: Trace, until: number): WaitForGraph {
  const graph = new WaitForGraph();
  for (const event of getWaitEvents(trace)) {
    if (event > until) break;
    graph.see(trace.event(event));
  }
  return graph;
}

const cache = new WeakMap<Trace, readonly number[]>();

const FACTS: ReadonlySet<string> = new Set([
  'wants',
  'holds',
  'releases',
  'awaits',
  'resumes',
  'executed',
  'recalled',
]);

/** Returns the events that a wait-for graph is built from. */
export function getWaitEvents(trace: Trace): readonly number[] {
  return memoize(cache, trace, () => {
    const events: number[] = [];
    for (let event = 0; event < trace.length; event++) {
      const kind = trace.kind(event);
      const isWaitFact = kind === 'fact' && FACTS.has(trace.type(event));
      if (isWaitFact || kind === 'start' || kind === 'crash') events.push(event);
    }
    return events;
  });
}
