/** The last committed entry of a log. Only the trace has it after a crash resets commitIndex. */
import { readFact } from '../../checkers/stated.ts';
import type { Trace } from '../../trace/trace.ts';

/** Returns the `applied` fact with the highest index. Its event is -1 if there is none. */
export function findHighestApplied(trace: Trace): Record<'event' | 'index' | 'term', number> {
  let highest = { event: -1, index: 0, term: 0 };
  for (let event = 0; event < trace.length; event++) {
    const fact = trace.type(event) === 'applied' && readFact(trace.event(event), 'applied');
    if (fact && fact.index >= highest.index)
      highest = { event, index: fact.index, term: fact.term };
  }
  return highest;
}
