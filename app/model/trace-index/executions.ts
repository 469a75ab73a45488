/**
 * Request executions. Servers report whether they executed a request, executed it again, or replied
 * from a cache.
 *
 * Replaying a log after a crash only redoes what the crash undid. An execution after a crash
 * therefore counts as a repeat only if a message requested it.
 */
import type { Trace } from '../../../sim-core/trace/trace.ts';
import { memoize } from '../../ui/page/memoize.ts';

export interface Execution {
  /** Index of the fact event. */
  readonly event: number;
  readonly kind: 'first' | 'again' | 'recalled';
  readonly request: string;
  /** Ordinal of the execution: 2 for the second. */
  readonly nth: number;
}

const cache = new WeakMap<Trace, readonly Execution[]>();

/** Returns the executions in event order. Computed once per run. */
export function getExecutions(trace: Trace): readonly Execution[] {
  return memoize(cache, trace, () => computeExecutions(trace));
}

function computeExecutions(trace: Trace): Execution[] {
  const { types } = trace.data;
  if (!types.includes('executed') && !types.includes('recalled')) return [];
  const executions: Execution[] = [];
  const incarnations = trace.nodes.map(() => 0);
  const executed = new Map<string, { readonly life: number; readonly times: number }>();
  for (let event = 0; event < trace.length; event++) {
    const kind = trace.kind(event);
    const lane = trace.lane(event);
    if (kind === 'crash') incarnations[lane] = (incarnations[lane] ?? 0) + 1;
    if (kind !== 'fact') continue;
    const fact = trace.type(event);
    if (fact !== 'executed' && fact !== 'recalled') continue;
    const request = getRequestId(trace, event);
    if (fact === 'recalled') {
      executions.push({ event, kind: 'recalled', request, nth: 1 });
      continue;
    }
    const life = incarnations[lane] ?? 0;
    const key = `${lane} ${request}`;
    const before = executed.get(key);
    const isRepeat = before && (before.life === life || isCausedByRequest(trace, event, request));
    const times = isRepeat ? before.times + 1 : 1;
    executed.set(key, { life, times });
    executions.push({ event, kind: times > 1 ? 'again' : 'first', request, nth: times });
  }
  return executions;
}

function getRequestId(trace: Trace, event: number): string {
  const { request } = trace.event(event).data as { readonly request?: string };
  return request ?? '';
}

/**
 * True if a message with this request id caused the event, directly or through the server's parts
 * and timers.
 */
function isCausedByRequest(trace: Trace, event: number, request: string): boolean {
  const lane = trace.lane(event);
  let cause = trace.cause(event);
  while (cause >= 0 && trace.lane(cause) === lane && trace.kind(cause) !== 'deliver') {
    cause = trace.cause(cause);
  }
  const isMessage = cause >= 0 && trace.kind(cause) === 'deliver';
  return isMessage && trace.event(cause).request === request;
}
