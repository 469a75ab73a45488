/**
 * Thread activity: when each thread was busy or blocked, and which inputs were queued meanwhile.
 * Computed once per run.
 */
import type { Json } from '../../../sim-core/base/json.ts';
import type { StatusInterval } from '../../../sim-core/trace/spans.ts';
import type { Trace } from '../../../sim-core/trace/trace.ts';
import { memoize } from '../../ui/page/memoize.ts';
import type { Intervals } from '../axis/intervals.ts';
import { indexByTime } from './resources.ts';
import type { TraceIndex } from './trace-index.ts';
import { findWaits, type Wait } from './waits.ts';
import { listMachineChanges } from '../../../sim-core/trace/states.ts';
import { countUpTo } from '../axis/steps.ts';

export interface ThreadActivity {
  readonly busy: readonly BusyInterval[];
  readonly busyIntervals: Intervals;
  readonly blocks: readonly BlockedInterval[];
  readonly blockIntervals: Intervals;
  readonly waits: readonly Wait[];
  readonly waitIntervals: Intervals;
}

/** An interval in which a thread processed an input. All times in this file are in microseconds. */
export interface BusyInterval {
  /** The event at which the thread took the input. */
  readonly event: number;
  readonly from: number;
  readonly until: number;
  /** Type of the input. */
  readonly type: string;
}

/** An interval in which a thread accepted only the input that its state was waiting for. */
export interface BlockedInterval {
  readonly event: number;
  /** The event that ends the interval, or -1. */
  readonly endEvent: number;
  readonly from: number;
  readonly until: number;
  /** The blocking state, or '' if the thread is waiting for capacity on a link. */
  readonly state: string;
  /** True if `state` is a display name from the guide and needs no further explanation. */
  readonly isNamed: boolean;
}

const cache = new WeakMap<TraceIndex, ThreadActivity>();

export function getThreadActivity(traceIndex: TraceIndex): ThreadActivity {
  return memoize(cache, traceIndex, () => computeThreadActivity(traceIndex));
}

function computeThreadActivity({ trace, spans }: TraceIndex): ThreadActivity {
  const withKind = (kind: StatusInterval['kind']) =>
    spans.intervals.filter((one) => one.kind === kind);
  const works = withKind('busy').map((one) => ({
    ...getTimes(trace, one),
    type: trace.type(one.from),
  }));
  const blocks = listBlocks(trace, withKind('blocked'));
  // A service is not one thread, so it has no inbox.
  const waits = trace.data.annotations?.content === 'spans' ? [] : findWaits(trace, spans);
  return {
    busy: works,
    blocks,
    waits,
    busyIntervals: indexByTime(works),
    blockIntervals: indexByTime(blocks),
    waitIntervals: indexByTime(waits),
  };
}

/** A thread may go from one blocking state to the next, and each has an interval of its own. */
function listBlocks(trace: Trace, blocked: readonly StatusInterval[]): BlockedInterval[] {
  const names = trace.data.guide?.words?.states ?? {};
  const changes = blocked.length > 0 ? listMachineChanges(trace.data) : [];
  const steps = changes.map(({ step }) => step);
  return blocked
    .flatMap(({ from, until }) => {
      const { data, part } = trace.event(from);
      const later = changes
        .slice(countUpTo(steps, from), until < 0 ? undefined : countUpTo(steps, until))
        .filter((one) => one.lane === trace.lane(from) && one.part === part)
        .flatMap(({ step, value }) => (typeof value === 'string' ? { step, state: value } : []));
      return [{ step: from, state: getStateName(data) }, ...later].map(({ step, state }, index) => {
        const name = names[state];
        const endEvent = later[index]?.step ?? until;
        const times = getTimes(trace, { from: step, until: endEvent });
        return { ...times, endEvent, state: name ?? state, isNamed: name !== undefined };
      });
    })
    .filter(({ from, until, endEvent }) => from < until || endEvent < 0);
}

function getTimes(
  trace: Trace,
  { from, until }: Pick<StatusInterval, 'from' | 'until'>,
): Omit<BusyInterval, 'type'> {
  return { event: from, from: trace.at(from), until: until < 0 ? trace.ends : trace.at(until) };
}

/**
 * Returns the state that the kernel recorded. Nested states are omitted because they are too long.
 */
function getStateName(data: Json): string {
  const { state } = (data ?? {}) as { readonly state?: Json };
  return typeof state === 'string' ? state : '';
}
