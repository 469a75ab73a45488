/**
 * The committed entries of a log. Only the trace has them after a crash resets commitIndex, or
 * after the other servers compact them.
 */
import { readFact } from '../../checkers/claims/stated.ts';
import type { Trace } from '../../trace/trace.ts';

type Applied = Record<'event' | 'index' | 'term', number>;

/** Lists, for each term, the `applied` fact with the highest index. */
export function listHighestApplied(trace: Trace): Applied[] {
  const highest = new Map<number, Applied>();
  for (let event = 0; event < trace.length; event++) {
    const fact = trace.type(event) === 'applied' && readFact(trace.event(event), 'applied');
    if (fact && fact.index >= (highest.get(fact.term)?.index ?? 0))
      highest.set(fact.term, { event, index: fact.index, term: fact.term });
  }
  return [...highest.values()];
}
