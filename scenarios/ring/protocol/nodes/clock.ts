/**
 * Job assignment by position on a clock face. This is our interpretation: the document has "job id"
 * and "members", but no rule that connects them. A job belongs to the first member at or after its
 * hour. The member list alone therefore determines the owner, and a new member takes jobs from only
 * one other member.
 *
 *                12 A      job 1 is at hour 5, job 2 at 10, job 3 at 3 ...
 *           10 D
 *                          A B C     owns 9-12, 1-4, 5-8
 *          8 C     B 4     A B C D   owns 11-12, 1-4, 5-8, 9-10: only A loses jobs
 */
import type { NodeId } from '../../../../sim-core/base/names.ts';

export type Clock = {
  readonly hours: number;
  /** Job `j` is at hour `step * j mod hours`, where 0 means the last hour. */
  readonly step: number;
  /** Number of jobs. Jobs are numbered from 1. */
  readonly jobs: number;
  /** The hour of each member, whether or not it is in the list. */
  readonly places: { readonly [member: NodeId]: number };
};

/** The clock's layout, without the number of jobs. */
export type Dial = Omit<Clock, 'jobs'>;

/** The clock that the lessons use. */
export const TWELVE_HOURS: Dial = {
  hours: 12,
  step: 5,
  places: { A: 12, B: 4, C: 8, D: 10 },
};

function getHour(job: number, { hours, step }: Dial): number {
  const hour = (step * job) % hours;
  return hour === 0 ? hours : hour;
}

/** Returns the owner of a job, or null if there are no members. */
export function findOwner(job: number, members: readonly NodeId[], clock: Dial): NodeId | null {
  return (
    members.find((member) =>
      isInRange(getHourRange(member, members, clock), getHour(job, clock)),
    ) ?? null
  );
}

/**
 * The hours that a member owns: after the previous member's hour, up to its own. `after` equals
 * `upTo` for a sole member.
 */
export interface HourRange {
  readonly after: number;
  readonly upTo: number;
}

export function getHourRange(
  member: NodeId,
  members: readonly NodeId[],
  { places }: Dial,
): HourRange {
  const upTo = places[member] ?? 0;
  let before = -1;
  let last = -1;
  for (const other of members) {
    const position = places[other] ?? 0;
    if (last < position) last = position;
    if (position < upTo && before < position) before = position;
  }
  return { after: before < 0 ? last : before, upTo };
}

/** Returns the first job after `after` that falls in these hours, or 0 if there is none. */
export function findNextJob(hours: HourRange, after: number, clock: Clock): number {
  for (let job = after + 1; job <= clock.jobs; job++)
    if (isInRange(hours, getHour(job, clock))) return job;
  return 0;
}

/** Returns the members whose hours differ between two lists. Only they lose or gain jobs. */
export function findAffectedMembers(
  from: readonly NodeId[],
  to: readonly NodeId[],
  clock: Dial,
): readonly NodeId[] {
  const everyMember = [...from, ...to.filter((member) => !from.includes(member))];
  return everyMember.filter((member) => {
    if (!from.includes(member) || !to.includes(member)) return true;
    return getHourRange(member, from, clock).after !== getHourRange(member, to, clock).after;
  });
}

/** Hours wrap around: the range from 10 to 4 is 11, 12, 1, 2, 3, 4. */
function isInRange({ after, upTo }: HourRange, hour: number): boolean {
  if (after < upTo) return after < hour && hour <= upTo;
  return after < hour || hour <= upTo;
}
