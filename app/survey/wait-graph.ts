/** Wait-for graph at one moment of a run. */
import { WaitFor } from '../../sim-core/checkers/waiting/wait-for.ts';
import type { Trace } from '../../sim-core/trace/trace.ts';
import { once } from '../page/once.ts';

/** @param until the last event to include */
export function waitForAt(trace: Trace, until: number): WaitFor {
  const graph = new WaitFor();
  for (const event of tellingOf(trace)) {
    if (event > until) break;
    graph.see(trace.event(event));
  }
  return graph;
}

const known = new WeakMap<Trace, readonly number[]>();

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
export function tellingOf(trace: Trace): readonly number[] {
  return once(known, trace, () => {
    const events: number[] = [];
    for (let event = 0; event < trace.length; event++) {
      const kind = trace.kind(event);
      const tells = kind === 'fact' && FACTS.has(trace.type(event));
      if (tells || kind === 'start' || kind === 'crash') events.push(event);
    }
    return events;
  });
}
