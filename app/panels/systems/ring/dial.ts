/**
 * Layout of a job ring as a clock face, whose positions are called hours. From the outside in, it
 * shows the members, one band per member list (the older first), the jobs at their hours, and the
 * coordinator (Master). If there are too many jobs, each interval of hours gets a bar instead.
 */
import { arcPath, onCircle, type Circle, type CirclePoint } from '../shared/circle.ts';
import type { Job, JobRing, MemberView } from './job-ring.ts';

/** In CSS pixels. The diagram is scaled as a whole. */
export const DIAL = { width: 342, height: 316 } as const;
const CENTRE = { x: DIAL.width / 2, y: DIAL.height / 2 } as const;

export interface Dial {
  readonly sectors: readonly Sector[];
  readonly members: readonly (CirclePoint & { readonly member: MemberView })[];
  /** True if there is room for the members' names. */
  readonly isNamed: boolean;
  /** Empty if there are too many jobs. */
  readonly jobs: readonly (CirclePoint & { readonly job: Job })[];
  /** In a live ring, the number of further jobs that wait at an hour. */
  readonly queues: readonly (CirclePoint & { readonly length: number })[];
  readonly bars: readonly Bar[];
  /** Width of a bar. */
  readonly barWidth: number;
}

/** Adjacent hours that have the same owner in one list. */
interface Sector {
  readonly owner: string;
  /** 0 for the older list. */
  readonly list: number;
  /** True if the other list gives the sector a different owner. */
  readonly isDisputed: boolean;
  readonly path: string;
  /** Position of the owner's name, or null if it does not fit. */
  readonly label: CirclePoint | null;
}

/** The jobs in an interval of hours. */
interface Bar {
  readonly jobs: readonly Job[];
  /** One segment per job state, from the rim inwards. */
  readonly parts: readonly { readonly state: JobState; readonly path: string }[];
}

export type JobState = 'done' | 'runs' | 'waits' | 'twice';

export function getJobState({ done, runs }: Job): JobState {
  if (done.length + Number(runs !== '') > 1) return 'twice';
  if (runs !== '') return 'runs';
  return done.length > 0 ? 'done' : 'waits';
}

const RADII = { members: 143, band: 120, jobs: 84, liveJobs: 76, queues: 49, least: 46 } as const;
/** Circumference of the circle of members. */
const CIRCUMFERENCE = 2 * Math.PI * RADII.members;
export const BAND = 16;
/** Jobs at the same hour are stacked in rows. */
const ROW = 24;
const ROWS = 2;
/** With more hours, jobs would overlap. */
export const MAX_HOURS = 20;
const MAX_BARS = 60;
/** Maximum length of a name that fits in a band. */
const SHORT = 3;

export function layOutDial(ring: JobRing): Dial {
  const { hours, lists, members, live } = ring;
  const toAngle = (hour: number) => (hour / hours) * 2 * Math.PI;
  const jobs = live ? pickCurrentJobs(ring) : ring.jobs.map((job) => ({ job, behind: 0 }));
  const rows = assignRows(jobs.map(({ job }) => job));
  const outermost = live ? RADII.liveJobs : RADII.jobs;
  const isRoomy = hours <= MAX_HOURS && rows.every((row) => row < ROWS);
  return {
    sectors: lists.flatMap((_, list) => computeSectors(ring, list, toAngle)),
    isNamed: members.reduce((sum, { name }) => sum + 14 + 6 * name.length, 0) < CIRCUMFERENCE,
    members: members.map((member) => {
      return { member, ...onCircle(circleAt(RADII.members), toAngle(member.hour)) };
    }),
    jobs: isRoomy
      ? jobs.map(({ job }, place) => {
          const circle = circleAt(outermost - (rows[place] ?? 0) * ROW);
          return { job, ...onCircle(circle, toAngle(job.hour)) };
        })
      : [],
    queues: jobs
      .filter(({ behind }) => behind > 0)
      .map(({ job, behind }) => {
        return { length: behind, ...onCircle(circleAt(RADII.queues), toAngle(job.hour)) };
      }),
    bars: isRoomy ? [] : computeBars(ring),
    barWidth: Math.min(BAND, (Math.PI * RADII.jobs) / Math.min(hours, MAX_BARS)),
  };
}

/**
 * A live ring has any number of jobs, so each hour shows one: the running job, or else the next to
 * run, or else the latest. A lesson's job that ran twice comes before them all.
 */
export function pickCurrentJobs({ hours, jobs, live }: JobRing): { job: Job; behind: number }[] {
  return Array.from({ length: hours }, (_, place) => place + 1).flatMap((hour) => {
    const here = jobs.filter((job) => job.hour === hour);
    const waiting = here.filter((job) => getJobState(job) === 'waits');
    const repeated = live ? undefined : here.findLast((job) => getJobState(job) === 'twice');
    const job = repeated ?? here.find(({ runs }) => runs !== '') ?? waiting[0] ?? here.at(-1);
    return job ? { job, behind: waiting.filter((other) => other !== job).length } : [];
  });
}

function circleAt(radius: number): Circle {
  return { centre: CENTRE, radius };
}

/** Returns each job's row: the number of earlier jobs at the same hour. */
function assignRows(jobs: readonly Job[]): readonly number[] {
  const taken = new Map<number, number>();
  return jobs.map(({ hour }) => {
    const row = taken.get(hour) ?? 0;
    taken.set(hour, row + 1);
    return row;
  });
}

/**
 * Returns the sectors of one member list. A sector extends half an hour beyond its first and last
 * hour.
 */
function computeSectors(
  { hours, lists }: JobRing,
  list: number,
  toAngle: (hour: number) => number,
): readonly Sector[] {
  const owners = lists[list]?.owners ?? [];
  const other = lists[1 - list]?.owners ?? owners;
  const isSame = (a: number, b: number) =>
    owners[a] === owners[b] && (owners[a] === other[a]) === (owners[b] === other[b]);
  const allHours = Array.from({ length: hours }, (_, place) => place + 1);
  const starts = allHours.filter((hour) => !isSame(hour, hour === 1 ? hours : hour - 1));
  const radius = RADII.band - list * (BAND + 2);
  return (starts.length === 0 ? [1] : starts).map((from, place) => {
    const next = starts[place + 1] ?? (starts[0] ?? 1) + hours;
    const begin = toAngle(from - 0.5);
    const end = toAngle(next - 0.5);
    const gap = Math.min(0.012, (end - begin) / 4);
    const owner = owners[from] ?? '';
    const hasRoom = owner.length <= SHORT && (end - begin) * radius > 8 * owner.length + 8;
    return {
      owner,
      list,
      isDisputed: owner !== other[from],
      path: arcPath(circleAt(radius), begin + gap, end - gap),
      label: hasRoom ? onCircle(circleAt(radius), (begin + end) / 2) : null,
    };
  });
}

/** Returns one bar per interval of hours. The longest bar reaches from the rim to the centre. */
function computeBars({ hours, jobs }: JobRing): readonly Bar[] {
  const count = Math.min(hours, MAX_BARS);
  const buckets = Array.from({ length: count }, (): Job[] => []);
  for (const job of jobs) buckets[Math.floor(((job.hour - 1) * count) / hours)]?.push(job);
  const maxJobs = Math.max(1, ...buckets.map(({ length }) => length));
  const lengthPerJob = (RADII.jobs + ROW / 2 - RADII.least) / maxJobs;
  return buckets.map((bucket, place) => {
    const angle = ((place + 0.5) / count) * 2 * Math.PI;
    let radius = RADII.jobs + ROW / 2;
    const parts = (['done', 'twice', 'runs', 'waits'] as const).flatMap((state) => {
      const length = bucket.filter((job) => getJobState(job) === state).length * lengthPerJob;
      const [from, until] = [radius, radius - length].map((at) => onCircle(circleAt(at), angle));
      radius -= length;
      return length === 0 || !from || !until ? [] : [{ state, path: lineFrom(from, until) }];
    });
    return { jobs: bucket, parts };
  });
}

function lineFrom(from: CirclePoint, until: CirclePoint): string {
  const at = ({ x, y }: CirclePoint) => `${x.toFixed(1)} ${y.toFixed(1)}`;
  return `M ${at(from)} L ${at(until)}`;
}
