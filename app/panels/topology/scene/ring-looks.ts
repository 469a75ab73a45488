/** The looks of a job ring: a colour for each member, and what the Master waits for. */
import type { Trace } from '../../../../sim-core/trace/trace.ts';
import { getWindow } from '../../../model/axis/window.ts';
import { getMemberColor } from '../../../model/run/member-colors.ts';
import { getJobState, pickCurrentJobs } from '../../systems/ring/dial.ts';
import type { JobRing, MemberView } from '../../systems/ring/job-ring.ts';
import { formatSilence, formatStatus } from '../../systems/ring/ring-text.ts';
import type { NodeLook, Note } from './looks.ts';
import type { HourMark } from './paint-dial.ts';

export function adaptToRing(look: NodeLook, lane: number, ring: JobRing, trace: Trace): NodeLook {
  const plain = { ...look, color: null, hasTimers: false };
  if (lane === ring.master?.lane) return { ...plain, isFilled: true, note: describeMaster(ring) };
  const member = ring.members.find((one) => one.lane === lane);
  // Without a Master, the standby's timer shows when it will take over.
  if (!member) return { ...plain, hasTimers: !ring.master, note: { texts: [], ink: 'soft' } };
  const color = getMemberColor(trace, lane);
  const note: Note = { texts: describeMember(member, ring), ink: member.job > 0 ? color : 'soft' };
  return { ...plain, color, note };
}

/** In the lab, the timers can be edited, and the nodes outside the ring show their states. */
export function adaptToLabRing(
  look: NodeLook,
  lane: number,
  ring: JobRing,
  trace: Trace,
): NodeLook {
  const { color, isFilled, note } = adaptToRing(look, lane, ring, trace);
  const isInRing = isFilled || color !== null;
  const isHalted = ['down', 'paused'].includes(look.caption.condition);
  return {
    ...look,
    color,
    isFilled,
    isClient: look.isClient && !isInRing,
    note: isInRing && !isHalted ? note : look.note,
  };
}

/** During a resize, the hours have the owners of the new list. The lab adds those of the old. */
export function listHours(ring: JobRing, trace: Trace): HourMark[] {
  const jobs = pickCurrentJobs(ring);
  const older = getWindow(trace) ? undefined : ring.lists.at(-2);
  const getColor = (owner: string | undefined): number | null => {
    const member = ring.members.find(({ name }) => name === owner);
    return member ? getMemberColor(trace, member.lane) : null;
  };
  return (ring.lists.at(-1)?.owners ?? []).slice(1).map((owner, index) => {
    const former = older?.owners[index + 1];
    const { job } = jobs.find((one) => one.job.hour === index + 1) ?? {};
    return {
      color: getColor(owner),
      formerColor: former === owner ? null : getColor(former),
      job: job ? { number: job.number, state: getJobState(job) } : null,
    };
  });
}

function describeMaster({ master, live }: JobRing): Note {
  if (!master?.next || master.phase === 0) return { texts: [], ink: 'ink' };
  const awaited = live?.taking.filter((name) => !master.heard.includes(name)) ?? [];
  const wait = awaited.length > 0 ? [`waits for ${awaited.join(', ')}`] : [];
  return { texts: [...wait, `phase ${master.phase}`], ink: 'ink' };
}

function describeMember(member: MemberView, ring: JobRing): string[] {
  const { name, job, status, state } = member;
  const { members = [], next } = ring.master ?? {};
  if (job === 0 && state !== 'suspended' && next && next.includes(name) !== members.includes(name))
    return [next.includes(name) ? 'joins' : 'leaves'];
  return [(status === 'out' && formatSilence(member, ring)) || formatStatus(member, ring)];
}
