/** The state of a job ring: each member's jobs, and the progress of all jobs. */
import { formatList } from '../../../../sim-core/base/text/format.ts';
import { getJobState, type JobState } from '../../systems/ring/dial.ts';
import type { Job, JobRing, MemberView } from '../../systems/ring/job-ring.ts';
import { describeJob, formatSilence } from '../../systems/ring/ring-text.ts';
import { limitCells, type StateCell, type StateRow, type StateSheet } from './sheet.ts';

/** @param limit the number of missed checks at which the Master drops a member */
export function describeJobs(ring: JobRing, places: number, limit?: number): StateSheet {
  const members = ring.members.map((member) => describeMember(ring, member, places, limit));
  const hasRepeats = members.some(({ cells }) => cells.some(({ color }) => color === 'bad'));
  // A member that is paused within a job may never finish it.
  const verb = ring.jobs.some(({ done }) => done.length > 1) ? 'run' : 'begun';
  const title = `Jobs. Grey: done.${hasRepeats ? ` Red: ${verb} twice.` : ''}`;
  return { shape: 'jobs', title, rows: [...describeMaster(ring), ...members] };
}

function describeMaster({ master, live, jobs }: JobRing): StateRow[] {
  if (!master) return [];
  const total = live?.jobs ?? jobs.length;
  const done = total - jobs.filter((job) => job.done.length === 0).length;
  const heading = total === 0 ? 'no jobs yet' : `${done} of ${total} done`;
  const now = master.members.join(' ');
  const next = (master.next ?? master.members).join(' ');
  const note = now === next ? '' : `${now} becomes ${next}`;
  return [{ lane: master.lane, heading, cells: [], note }];
}

/** A row without room for all jobs omits the oldest finished jobs first. */
function describeMember(
  ring: JobRing,
  member: MemberView,
  places: number,
  limit?: number,
): StateRow {
  const { name, lane } = member;
  const own = ring.jobs.filter((job) => listHolders(ring, job).includes(name));
  const finished = own.filter((job) => getJobState(job) === 'done');
  const omitted = finished.slice(0, Math.max(0, own.length - places));
  const cells = limitCells(own.filter((job) => !omitted.includes(job)).map(toCell), places);
  const silence = formatSilence(member, ring, limit);
  if (silence !== '') return { lane, cells, note: silence, isAlarming: true };
  return { lane, cells, note: describeMoves(ring, name, own) };
}

/** A job is with the members that ran it. Until then, it is with its owner in the newest list. */
function listHolders({ lists, master }: JobRing, job: Job): readonly (string | undefined)[] {
  if (getJobState(job) !== 'waits') return [...job.done, job.runs];
  // During a resize, a member that takes part first catches up under the old list.
  const old = lists[0]?.owners[job.hour];
  const owner = lists.at(-1)?.owners[job.hour];
  const catchesUp = master?.next && master.phase === 2 && job.number <= master.syncTo;
  return [
    catchesUp && old && !master.heard.includes(old) && master.next.includes(old) ? old : owner,
  ];
}

function describeMoves({ lists: [old] }: JobRing, name: string, own: readonly Job[]): string {
  const getSource = ({ hour }: Job): string => old?.owners[hour] || name;
  const moving = own.filter((job) => getJobState(job) === 'waits' && getSource(job) !== name);
  const [first] = moving;
  if (!first) return '';
  const subject = moving.length > 1 ? `${moving.length} jobs move` : `job ${first.number} moves`;
  return `${subject} from ${formatList([...new Set(moving.map(getSource))])}`;
}

const STYLES: Readonly<Record<JobState, Pick<StateCell, 'color'>>> = {
  waits: {},
  runs: { color: 'ok' },
  done: { color: 'done' },
  twice: { color: 'bad' },
};

function toCell(job: Job): StateCell {
  return { text: String(job.number), description: describeJob(job), ...STYLES[getJobState(job)] };
}
