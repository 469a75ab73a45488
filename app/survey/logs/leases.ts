/**
 * What a server that leads says to have itself for a time: a lease. What other nodes have is said
 * by the states on their lanes, and not told again.
 */
import { stated } from '../../../sim-core/checkers/stated.ts';
import { once } from '../../page/once.ts';
import type { Intervals } from '../../axis/intervals.ts';
import { over } from '../resources.ts';
import type { Survey } from '../survey.ts';

interface Lease {
  /** The fact with which it began. */
  readonly event: number;
  /** `lease` */
  readonly name: string;
  /** Microseconds. */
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
    const leases = survey.stays.some(({ stance }) => stance === 'leads') ? leasesIn(survey) : [];
    return { leases, intervals: over(leases) };
  });
}

/** One at a time on each lane. It ends with the process. */
function leasesIn({ trace, stays }: Survey): readonly Lease[] {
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
    const leads = stays.some((stay) => {
      return stay.lane === lane && stay.stance === 'leads' && stay.from <= at && at <= stay.until;
    });
    if (!by && leads) open.set(lane, { event, name: resource, from: at, until: at });
  }
  for (const lane of open.keys()) close(lane, trace.ends);
  return leases;
}
