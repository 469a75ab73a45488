/** The job ring that a cluster is drawn as, and the places of its nodes on the dial. */
import type { Moment } from '../../../../sim-core/trace/moment.ts';
import type { Trace } from '../../../../sim-core/trace/trace.ts';
import { findStorageLanes, findStoredData } from '../../../session/tabs.ts';
import { MAX_HOURS } from '../../systems/ring/dial.ts';
import { computeJobRing, type JobRing } from '../../systems/ring/job-ring.ts';

export interface DialPlan {
  /** The lanes that can be the Master, the acting one first. */
  readonly masters: readonly number[];
  readonly members: readonly { readonly lane: number; readonly angle: number }[];
}

/** Returns null if the run has no job ring, or one with too many hours for the dial. */
export function findJobRing(trace: Trace, moment: Moment): JobRing | null {
  const table = findStoredData(trace);
  const ring = table?.shape === 'ring' ? computeJobRing(trace, moment, table) : null;
  return ring && ring.hours <= MAX_HOURS ? ring : null;
}

export function planDial(trace: Trace, { master, members, hours }: JobRing): DialPlan {
  const table = findStoredData(trace);
  const masters = table?.shape === 'ring' ? findStorageLanes(trace, table.master) : [];
  return {
    masters: [...new Set([...(master ? [master.lane] : []), ...masters])],
    // A member stands just before its hour, so that its messages pass between two jobs.
    members: members.map(({ lane, hour }) => ({
      lane,
      angle: ((hour - 0.5) / hours) * 2 * Math.PI,
    })),
  };
}
