/**
 * Where things stand on the drawn clock of a ring: its members outside, then a band for each list,
 * the older outside, then the jobs at their hours, and the Master in the middle. Where jobs are too
 * many for that, each stretch of hours has a bar instead.
 */
import { arcPath, onCircle, type Circle, type CirclePoint } from '../circle/circle.ts';
import type { Job, JobRing, MemberNow } from './job-ring.ts';

/** In CSS pixels; the picture is scaled as a whole. */
export const DIAL = { width: 342, height: 316 } as const;
const CENTRE = { x: DIAL.width / 2, y: DIAL.height / 2 } as const;

export interface Dial {
  readonly sectors: readonly Sector[];
  readonly members: readonly (CirclePoint & { readonly member: MemberNow })[];
  /** Whether there is room for their names. */
  readonly isNamed: boolean;
  /** Empty where there are too many. */
  readonly jobs: readonly (CirclePoint & { readonly job: Job })[];
  readonly bars: readonly Bar[];
  /** Of a bar. */
  readonly wide: number;
}

/** Hours beside each other that have one owner by a list. */
interface Sector {
  readonly owner: string;
  /** 0 for the older list. */
  readonly list: number;
  /** Another one owns it by the other list. */
  readonly isDisputed: boolean;
  readonly path: string;
  /** Its owner's name; null where there is no room for it. */
  readonly label: CirclePoint | null;
}

/** Jobs of some hours together. */
interface Bar {
  readonly jobs: readonly Job[];
  /** How much of the room each part takes, from the rim inwards. */
  readonly parts: readonly { readonly state: JobState; readonly path: string }[];
}

export type JobState = 'done' | 'runs' | 'waits' | 'twice';

export function stateOf({ done, runs }: Job): JobState {
  if (done.length + Number(runs !== '') > 1) return 'twice';
  if (runs !== '') return 'runs';
  return done.length > 0 ? 'done' : 'waits';
}

const RADII = { members: 143, band: 120, jobs: 84, least: 46 } as const;
/** As long as the way round by all members is. */
const AROUND = 2 * Math.PI * RADII.members;
export const BAND = 16;
/** Jobs of one hour stand behind each other, as many as there is room for. */
const ROW = 24;
const ROWS = 2;
/** With more hours than these they would touch. */
const MOST_HOURS = 20;
const MOST_BARS = 60;
/** Shorter names have room in a band. */
const SHORT = 3;

export function layOutDial(ring: JobRing): Dial {
  const { hours, lists, members, jobs } = ring;
  const turn = (hour: number) => (hour / hours) * 2 * Math.PI;
  const rows = rowsOf(jobs);
  const isRoomy = hours <= MOST_HOURS && rows.every((row) => row < ROWS);
  return {
    sectors: lists.flatMap((_, list) => sectorsOf(ring, list, turn)),
    isNamed: members.reduce((sum, { name }) => sum + 14 + 6 * name.length, 0) < AROUND,
    members: members.map((member) => {
      return { member, ...onCircle(circleAt(RADII.members), turn(member.hour)) };
    }),
    jobs: isRoomy
      ? jobs.map((job, place) => {
          const circle = circleAt(RADII.jobs - (rows[place] ?? 0) * ROW);
          return { job, ...onCircle(circle, turn(job.hour)) };
        })
      : [],
    bars: isRoomy ? [] : barsOf(ring),
    wide: Math.min(BAND, (Math.PI * RADII.jobs) / Math.min(hours, MOST_BARS)),
  };
}

function circleAt(radius: number): Circle {
  return { centre: CENTRE, radius };
}

/** By job: how many at its hour come before it. */
function rowsOf(jobs: readonly Job[]): readonly number[] {
  const taken = new Map<number, number>();
  return jobs.map(({ hour }) => {
    const row = taken.get(hour) ?? 0;
    taken.set(hour, row + 1);
    return row;
  });
}

/** From half an hour before the first to half an hour after the last. */
function sectorsOf(
  { hours, lists }: JobRing,
  list: number,
  turn: (hour: number) => number,
): readonly Sector[] {
  const owners = lists[list]?.owners ?? [];
  const other = lists[1 - list]?.owners ?? owners;
  const isSame = (a: number, b: number) =>
    owners[a] === owners[b] && (owners[a] === other[a]) === (owners[b] === other[b]);
  const all = Array.from({ length: hours }, (_, place) => place + 1);
  const starts = all.filter((hour) => !isSame(hour, hour === 1 ? hours : hour - 1));
  const radius = RADII.band - list * (BAND + 2);
  return (starts.length === 0 ? [1] : starts).map((from, place) => {
    const next = starts[place + 1] ?? (starts[0] ?? 1) + hours;
    const [begin, end] = [turn(from - 0.5), turn(next - 0.5)];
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

/** The fullest stretch of hours reaches from the rim to the middle. */
function barsOf({ hours, jobs }: JobRing): readonly Bar[] {
  const count = Math.min(hours, MOST_BARS);
  const stretches = Array.from({ length: count }, (): Job[] => []);
  for (const job of jobs) stretches[Math.floor(((job.hour - 1) * count) / hours)]?.push(job);
  const most = Math.max(1, ...stretches.map(({ length }) => length));
  const deep = (RADII.jobs + ROW / 2 - RADII.least) / most;
  return stretches.map((stretch, place) => {
    const angle = ((place + 0.5) / count) * 2 * Math.PI;
    let radius = RADII.jobs + ROW / 2;
    const parts = (['done', 'twice', 'runs', 'waits'] as const).flatMap((state) => {
      const length = stretch.filter((job) => stateOf(job) === state).length * deep;
      const [from, until] = [radius, radius - length].map((at) => onCircle(circleAt(at), angle));
      radius -= length;
      return length === 0 || !from || !until ? [] : [{ state, path: lineFrom(from, until) }];
    });
    return { jobs: stretch, parts };
  });
}

function lineFrom(from: CirclePoint, until: CirclePoint): string {
  const at = ({ x, y }: CirclePoint) => `${x.toFixed(1)} ${y.toFixed(1)}`;
  return `M ${at(from)} L ${at(until)}`;
}
