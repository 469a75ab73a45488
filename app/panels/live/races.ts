/** Calls on one key that overlapped, so that the order of their arrival decided the results. */
import type { Operation } from '../../../sim-core/trace/spans.ts';
import type { Trace } from '../../../sim-core/trace/trace.ts';

/** Two request ids, in the order in which the server executed them. */
export interface Race {
  readonly first: string;
  readonly second: string;
}

interface DescribedRace extends Race {
  readonly at: number;
  readonly text: string;
}

/** Pairs each executed call with the latest overlapping call that was executed before it. */
export function listRaces(operations: readonly Operation[], trace: Trace): DescribedRace[] {
  const executions = findExecutions(trace);
  const calls = operations
    .flatMap((operation) => {
      const { request } = trace.event(operation.begun);
      const executed = executions.get(request);
      return executed === undefined ? [] : [{ ...operation, request, executed }];
    })
    .sort((a, b) => a.executed - b.executed);
  return calls.flatMap((second, index) => {
    const first = calls.slice(0, index).findLast((one) => overlap(one, second));
    if (!first) return [];
    const [early, late] = [first, second].map(({ node, name }) => `${node}’s ${name}`);
    const text = `${early} and ${late} overlapped on ${first.key}, and ${early} arrived first.`;
    // The line follows both results.
    const at = trace.at(Math.max(second.executed, first.ended, second.ended)) + 0.5;
    return [{ first: first.request, second: second.request, at, text }];
  });
}

function overlap(a: Operation, b: Operation): boolean {
  const isOpenAt = ({ ended }: Operation, event: number): boolean => ended < 0 || ended > event;
  return a.key === b.key && a.node !== b.node && isOpenAt(a, b.begun) && isOpenAt(b, a.begun);
}

/** Returns the first execution of each request. */
function findExecutions(trace: Trace): Map<string, number> {
  const executions = new Map<string, number>();
  for (let event = trace.length - 1; event >= 0; event--)
    if (trace.kind(event) === 'fact' && trace.type(event) === 'executed')
      executions.set(trace.event(event).request, event);
  return executions;
}
