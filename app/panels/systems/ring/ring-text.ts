/** Text for the job ring panel. */
import { count } from '../../../../sim-core/base/text/format.ts';
import { formatListOrNone } from '../../../../sim-core/lesson/resolve.ts';
import { getJobState } from './dial.ts';
import type { Job, JobRing, MasterView, MemberView } from './job-ring.ts';
import type { LiveRing } from './live-ring.ts';

/** Returns the diagram's title, which is the most serious finding. */
export function summarizeRing(ring: JobRing): string {
  if (ring.live) return summarizeLiveRing(ring, ring.live);
  return (
    describeDuplicates(ring) ??
    describeOldList(ring) ??
    describeForgotten(ring) ??
    describeDown(ring) ??
    describeStuck(ring) ??
    describePhase(ring) ??
    describeProgress(ring)
  );
}

/** A live ring goes on, so what happens now comes before what has happened. */
function summarizeLiveRing(ring: JobRing, live: LiveRing): string {
  if (live.isRecordDown) return 'The record is down, so nothing can be decided or recorded';
  if (!ring.master) return 'No Master is acting';
  const isRunning = ring.master.next === null;
  return (
    describeDown(ring) ??
    (isRunning ? describeOldList(ring) : describeResize(ring.master, live)) ??
    describeChange(ring, live) ??
    describeDuplicates(ring) ??
    describeResults(ring, live)
  );
}

function describeResize({ phase, heard, next }: MasterView, { taking }: LiveRing): string {
  const resize = `Resizing to ${next?.join(' ') || 'no members'}`;
  if (phase === 0) return resize;
  const awaited = taking.filter((name) => !heard.includes(name));
  const wait = awaited.length === 0 ? 'all have replied' : `waiting for ${formatNames(awaited)}`;
  return `${resize}, phase ${phase}: ${wait}`;
}

/** Describes a client's request that the Master has not acted on yet. */
function describeChange({ members, master }: JobRing, live: LiveRing): string | null {
  const isSilent = ({ name }: MemberView) => (master?.missed[name] ?? 0) > 1;
  const changing = members.filter((member) => {
    const isWanted = live.wanted.includes(member.name);
    return isWanted !== live.members.includes(member.name) && !(isWanted && isSilent(member));
  });
  return changing.length === 0 ? null : `The wanted list is now ${live.wanted.join(' ')}`;
}

function describeResults({ members }: JobRing, { jobs, unfinished }: LiveRing): string {
  const active = members.filter(({ status, state }) => status === 'works' && state !== 'suspended');
  const subject = `${count(active.length, 'member')} ${active.length === 1 ? 'is' : 'are'} active`;
  if (jobs === 0) return `No jobs yet; ${subject}`;
  return `${jobs - unfinished.length} of ${count(jobs, 'job')} recorded; ${subject}`;
}

function describeDuplicates(ring: JobRing): string | null {
  const [first, ...others] = ring.jobs.filter((job) => getJobState(job) === 'twice');
  if (!first) return null;
  const isOne = others.length === 0;
  const which = isOne ? `job ${first.number} runs` : `${others.length + 1} jobs run`;
  if (describeOldList(ring) !== null) return `Two lists are in use, so ${which} twice`;
  return isOne ? `Job ${first.number} has run twice` : `${others.length + 1} jobs have run twice`;
}

function describeOldList({ members, lists }: JobRing): string | null {
  const newest = lists.at(-1)?.members.join();
  const active = members.filter(({ status }) => status === 'works');
  const behind = active.filter((member) => member.members.join() !== newest);
  if (behind.length === 0 || behind.length === active.length) return null;
  return `${formatMembers(behind)} ${behind.length === 1 ? 'uses' : 'use'} the old list`;
}

/**
 * Describes blocked members that will get no further message, because the Master is down or
 * believes that the resize is over.
 */
function describeForgotten({ members, master }: JobRing): string | null {
  const blocked = members.filter(({ status: is, job, hasMessageInFlight }) => {
    return is === 'stands' && job === 0 && !hasMessageInFlight;
  });
  if ((master?.phase ?? 0) !== 0 || blocked.length === 0) return null;
  const verb = blocked.length === 1 ? 'is' : 'are';
  const why = master ? 'the Master does not know' : 'there is no Master';
  return `${formatMembers(blocked)} ${verb} blocked, and ${why}`;
}

/**
 * Describes crashed members that are still in the list. A member that crashed before replying holds
 * up all blocked members.
 */
function describeDown({ members, lists, master }: JobRing): string | null {
  const list = lists.at(-1)?.members ?? [];
  const down = members.filter(({ status, name }) => status === 'down' && list.includes(name));
  if (down.length === 0) return null;
  const are = down.length === 1 ? 'is' : 'are';
  const blocked = members.filter((member) => member.status === 'stands');
  const isAwaited = down.some(({ name }) => !master?.heard.includes(name));
  if (master && master.phase > 0 && isAwaited && blocked.length > 0) {
    const verb = blocked.length === 1 ? 'is' : 'are';
    return (
      `${formatMembers(blocked)} ${verb} blocked by ` + `${formatMembers(down)}, which ${are} down`
    );
  }
  return `${formatMembers(down)} ${are} down but still in the list`;
}

/**
 * Describes a stuck resize: no message is in flight, and none of the members that the Master is
 * waiting for is running a job.
 */
function describeStuck({ members, lists, master }: JobRing): string | null {
  if (!master || master.phase === 0 || members.some(({ hasMessageInFlight }) => hasMessageInFlight))
    return null;
  const list = lists.at(-1)?.members ?? [];
  const isAwaited = ({ name }: MemberView) => list.includes(name) && !master.heard.includes(name);
  const awaited = members.filter(isAwaited);
  if (awaited.length === 0 || awaited.some(({ job }) => job > 0)) return null;
  const others = members.filter((one) => one.status === 'stands' && !isAwaited(one));
  const verb = others.length === 1 ? 'is' : 'are';
  const wait =
    others.length === 0 ? 'The Master is blocked' : `${formatMembers(others)} ${verb} blocked`;
  const have = awaited.length === 1 ? 'has' : 'have';
  return `${wait} by ${formatMembers(awaited)}, which ${have} not replied`;
}

function describePhase({ master }: JobRing): string | null {
  if (!master || master.phase === 0) return null;
  const { phase, syncTo, heard } = master;
  const phaseTexts = [
    '',
    'members stop',
    `the old list applies up to job ${syncTo}`,
    'members resume',
  ];
  const replies = heard.length === 0 ? 'no reply yet' : `${formatNames(heard)} replied`;
  return `Phase ${phase}, ${phaseTexts[phase]}: ${replies}`;
}

function describeProgress({ jobs, members }: JobRing): string {
  const done = jobs.filter((job) => getJobState(job) === 'done').length;
  if (done === jobs.length) return `All ${jobs.length} jobs are done, each once`;
  const active = members.filter(({ status }) => status === 'works');
  const subject = `${count(active.length, 'member')} ${active.length === 1 ? 'is' : 'are'}`;
  return `${done} of ${jobs.length} jobs are done; ${subject} active`;
}

export function formatMaster({ phase, next }: MasterView): string {
  return phase === 0 && next === null ? 'no resize' : `phase ${phase}`;
}

/** Returns "A: uses A B C, job 14 again". */
export function describeMember(member: MemberView, ring: JobRing): string {
  const { name, members } = member;
  return `${name}: uses ${members.join(' ') || 'no list'}, ${formatStatus(member, ring)}`;
}

/** Returns a member's status, such as "job 14", "job 14 again" or "idle". */
export function formatStatus(member: MemberView, ring: JobRing): string {
  const { job, status, phase } = member;
  const special = ring.live && formatLiveStatus(member, ring.live);
  if (special) return special;
  if (status === 'down') return 'down';
  const known = ring.jobs.find(({ number }) => number === job);
  if (known) return `job ${job}${known.done.length > 0 ? ' again' : ''}`;
  if (status === 'stands') return `blocked, phase ${phase}`;
  return status === 'out' ? 'not in the list' : 'idle';
}

function formatLiveStatus({ name, job, status, state }: MemberView, live: LiveRing): string | null {
  if (status === 'down') return null;
  if (state === 'paused') return 'paused';
  if (status === 'out') return live.wanted.includes(name) ? 'waits to join' : 'spare';
  if (state === 'suspended') return 'lease expired';
  if (job > 0) return null;
  if (['working', 'catchingUp', 'settling'].includes(state)) return 'recording';
  return status === 'stands' ? 'stopped' : null;
}

/** Returns how long the Master has not heard from a member, or '' if that is as usual. */
export function formatSilence({ name }: MemberView, { master, live }: JobRing, limit = 0): string {
  const missed = master?.missed[name] ?? 0;
  if (!live || missed < 2) return '';
  if (live.taking.includes(name) && (master?.next ?? master?.members)?.includes(name))
    return `missed ${missed}${missed <= limit ? ` of ${limit}` : ''} checks`;
  return live.wanted.includes(name) ? 'dropped' : '';
}

/** "Job 14: run by D and by A" */
export function describeJob({ number, runs, done }: Job): string {
  const ran = done.length === 0 ? [] : [`run by ${formatListOrNone(done)}`];
  const parts = [...ran, ...(runs === '' ? [] : [`running on ${runs}`])];
  return `Job ${number}: ${parts.join(', ') || 'pending'}`;
}

/** Lists up to six names, and counts longer lists. */
function formatNames(names: readonly string[]): string {
  return names.length > 6 ? count(names.length, 'member') : formatListOrNone(names);
}

function formatMembers(members: readonly MemberView[]): string {
  return formatNames(members.map(({ name }) => name));
}
