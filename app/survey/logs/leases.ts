/**
 * Leader leases. Other nodes' leases are omitted, because the states on their lanes already show
 * them.
 */
import { stated } from '../../../sim-core/checkers/stated.ts';
import { once } from '../../page/once.ts';
import type { Intervals } from '../../axis/intervals.ts';
import { over } from '../resources.ts';
import type { Survey } from '../survey.ts';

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

const known = new WeakMap<Survey, Leases>();

export function leasesOf(survey: Survey): Leases {
  return once(known, survey, () => {
    const leases = survey.states.some(({ stance }) => stance === 'leads') ? leasesIn(survey) : [];
    return { leases, intervals: over(leases) };
  });
}

/** Each lane has at most one lease at a time. A crash ends it. */
function leasesIn({ trace, states }: Survey): readonly Lease[] {
  const leases: Lease[] = [];
  const open = new Map<number, Lease>();
  const close = (lane: number, until: number): void => {
    const lease = open.get(lane);
    if (lease && lease.from < until) leases.push({ ...lease, until });
    open.delete(lane);
  };
  for (let event = 0; event < trace.length; event++) {
    const [type, at, lane] = [trace.type(event), trace.at(event), trace.lane(event)];
    if (trace.kind(event) === 'crash' || type === 'releases') close(lane, at);
    if (type !== 'holds' || open.has(lane)) continue;
    const { by, resource = '' } = stated(trace.event(event), 'holds') ?? {};
    const leads = states.some((stay) => {
      return stay.lane === lane && stay.stance === 'leads' && stay.from <= at && at <= stay.until;
    });
    if (!by && leads) open.set(lane, { event, name: resource, from: at, until: at });
  }
  for (const lane of open.keys()) close(lane, trace.ends);
  return leases;
}
