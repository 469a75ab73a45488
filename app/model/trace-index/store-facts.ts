/** Facts that stores and watchers report. Extracted once per run. */
import type { NodeId } from '../../../sim-core/base/names.ts';
import { readFact, type FactFields } from '../../../sim-core/checkers/claims/stated.ts';
import type { FactName, TraceEvent } from '../../../sim-core/trace/event.ts';
import type { Trace } from '../../../sim-core/trace/trace.ts';
import { memoize } from '../../ui/page/memoize.ts';

const NAMES: ReadonlySet<string> = new Set<FactName>([
  ...(['committed', 'adopted', 'watches', 'observed', 'bookmarked'] as const),
]);

/** Returns the facts in event order. */
export function storeFacts(trace: Trace): readonly TraceEvent[] {
  return memoize(cache, trace, () => {
    const facts: TraceEvent[] = [];
    for (let event = 0; event < trace.length; event++) {
      if (trace.kind(event) === 'fact' && NAMES.has(trace.type(event))) {
        facts.push(trace.event(event));
      }
    }
    return facts;
  });
}

const cache = new WeakMap<Trace, readonly TraceEvent[]>();

export interface CommitFact extends FactFields<'committed'> {
  readonly event: number;
  readonly node: NodeId;
  /** The client that sent the request, or '' if no client did. */
  readonly client: NodeId;
}

/** Returns the commits up to an event, in event order. */
export function commitsUpTo(trace: Trace, until: number): readonly CommitFact[] {
  return storeFacts(trace).flatMap((fact): CommitFact[] => {
    const commit = fact.index <= until ? readFact(fact, 'committed') : null;
    if (!commit) return [];
    const { index: event, node, request } = fact;
    // A request id starts with the client's name: `A#2`.
    return [{ ...commit, event, node, client: request.slice(0, request.lastIndexOf('#')) }];
  });
}
