/**
 * Leader leases. Leases held by nodes that are not leader are omitted, because the state bands on
 * their lanes already show them.
 */
import { readFact } from '../../../../sim-core/checkers/claims/stated.ts';
import { memoize } from '../../../ui/page/memoize.ts';
import type { Intervals } from '../../axis/intervals.ts';
import { indexByTime } from '../resources.ts';
import type { TraceIndex } from '../trace-index.ts';

interface Lease {
  /** Index of the fact that started the interval. */
  readonly event: number;
  /** Name of the resource, such as `lease`. */
  readonly name: string;
  /** In microseconds. */
  readonly from: number;
  readonly until: number;
}

export interface Leases {
  readonly leases: readonly Lease[];
  readonly intervals: Intervals;
}

const cache = new WeakMap<TraceIndex, Leases>();

export function getLeases(traceIndex: TraceIndex): Leases {
  return memoize(cache, traceIndex, () => {
    const leases = traceIndex.states.some(({ stance }) => stance === 'leads')
      ? computeLeases(traceIndex)
      : [];
    return { leases, intervals: indexByTime(leases) };
  });
}

/**
 * Returns the lease intervals. Each lane has at most one lease at a time, and a crash ends the
 * lease.
 */
function computeLeases({ trace, states }: TraceIndex): readonly Lease[] {
  const leases: Lease[] = [];
  const open = new Map<number, Lease>();
  const close = (lane: number, until: number): void => {
    const lease = open.get(lane);
    if (lease && lease.from < until) leases.push({ ...lease, until });
    open.delete(lane);
  };
  for (let event = 0; event < trace.length; event++) {
    const type = trace.type(event);
    const at = trace.at(event);
    const lane = trace.lane(event);
    if (trace.kind(event) === 'crash' || type === 'releases') close(lane, at);
    if (type !== 'holds' || open.has(lane)) continue;
    const { by, resource = '' } = readFact(trace.event(event), 'holds') ?? {};
    const isLeader = states.some((interval) => {
      return (
        interval.lane === lane &&
        interval.stance === 'leads' &&
        interval.from <= at &&
        at <= interval.until
      );
    });
    if (!by && isLeader) open.set(lane, { event, name: resource, from: at, until: at });
  }
  for (const lane of open.keys()) close(lane, trace.ends);
  return leases;
}
