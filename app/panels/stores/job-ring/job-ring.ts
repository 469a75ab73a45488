/**
 * A ring that runs jobs, at one moment: where jobs and members have their places on its clock, who
 * owns what by which list, and what has become of each job.
 *
 *           12 A       a job belongs to the first member at its hour or after it
 *      8 C      4 B    a newcomer at 10 takes the hours 9 and 10 from A, and no others
 */
import type { Json } from '../../../../sim-core/base/json.ts';
import type { Moment } from '../../../../sim-core/trace/moment.ts';
import type { PartSnapshot } from '../../../../sim-core/trace/states.ts';
import type { Trace } from '../../../../sim-core/trace/trace.ts';
import { executionsOf } from '../../../survey/executions.ts';
import { changesOf } from '../../../survey/field-steps.ts';
import type { DataFields } from '../../../words/words.ts';

export interface JobRing {
  readonly hours: number;
  /** The lists that are in use, the older first: one, or two while they differ. */
  readonly lists: readonly MemberList[];
  readonly master: MasterNow | null;
  /** All that have a place, in the order of their nodes. */
  readonly members: readonly MemberNow[];
  readonly jobs: readonly Job[];
}

interface MemberList {
  readonly members: readonly string[];
  /** By hour, from 1 (place 0 is left out): who owns it. */
  readonly owners: readonly string[];
}

export interface MasterNow {
  readonly name: string;
  readonly lane: number;
  /** 0: the ring is at work. 1: all stop. 2: all catch up. 3: all go on. */
  readonly phase: number;
  /** Who has answered in this phase. */
  readonly heard: readonly string[];
  /** In force, and what it is to be while the ring is resized; null while it is not. */
  readonly members: readonly string[];
  readonly next: readonly string[] | null;
  /** Up to this job the old list holds, while the ring is resized. */
  readonly syncTo: number;
}

export interface MemberNow {
  readonly name: string;
  readonly lane: number;
  readonly hour: number;
  readonly phase: number;
  /** `works` by its list, `stands` still, is `out` of the list, or `down`. */
  readonly standing: 'works' | 'stands' | 'out' | 'down';
  /** The list by which it works. */
  readonly members: readonly string[];
  /** In hand; 0 if none. */
  readonly job: number;
  /** A message is on its way to it, or from it. */
  readonly isTold: boolean;
}

export interface Job {
  readonly number: number;
  readonly hour: number;
  /** Who runs it now; '' for none. */
  readonly runs: string;
  /** Who has run it, as often as they have. */
  readonly done: readonly string[];
  /** The last that was said of it; -1 for nothing. */
  readonly event: number;
}

export interface RingParts {
  readonly master: string;
  readonly member: string;
}

export function jobRingAt(trace: Trace, moment: Moment, parts: RingParts): JobRing | null {
  const first = clockOf(trace, parts);
  if (first === null) return null;
  const clock = { ...first, jobs: Math.max(first.jobs, ...jobsKnown(moment, parts)) };
  const { hours, places } = clock;
  const members = Object.entries(places).flatMap(([name, hour]): MemberNow[] => {
    const lane = trace.nodes.findIndex((node) => node.name === name);
    if (lane < 0) return [];
    const isTold = moment.underway.some(({ sent }) => {
      return trace.peerLane(sent) === lane || trace.lane(sent) === lane;
    });
    return [{ ...memberAt(moment, lane, parts.member, { name, hour }), isTold }];
  });
  members.sort((a, b) => a.lane - b.lane);
  const master = masterAt(moment, parts.master);
  const lists = listsIn(members, master);
  return {
    hours,
    master,
    members,
    lists: lists.map((list) => ({ members: list, owners: ownersBy(list, clock) })),
    jobs: jobsAt(trace, moment, clock, members),
  };
}

interface Clock {
  readonly hours: number;
  readonly step: number;
  readonly jobs: number;
  readonly places: { readonly [member: string]: number };
}

/** Every node has the clock; only its number of jobs grows. */
function clockOf(trace: Trace, { master }: RingParts): Clock | null {
  for (const [lane, { parts }] of trace.nodes.entries()) {
    const [first] = parts.includes(master) ? changesOf(trace, { lane, part: master }, 'clock') : [];
    // As the ring's own protocol has it: a test compares the two.
    if (first) return first.value as unknown as Clock;
  }
  return null;
}

/** To each node: clients may hand in more while the ring runs. */
function jobsKnown(moment: Moment, { master, member }: RingParts): readonly number[] {
  return moment.nodes.flatMap((_node, lane) =>
    [master, member].flatMap((part) => {
      const clock = partAt(moment, lane, part)?.context['clock'] as unknown as Clock | undefined;
      return clock ? [clock.jobs] : [];
    }),
  );
}

function partAt({ nodes }: Moment, lane: number, name: string): PartSnapshot | undefined {
  const node = nodes[lane];
  const part = node?.down ? undefined : node?.state?.parts.find((one) => one.name === name);
  return part?.value === null ? undefined : part;
}

/** Of several the one that acts: others are its deputies. */
function masterAt(moment: Moment, part: string): MasterNow | null {
  const acting = moment.nodes.flatMap(({ name }, lane) => {
    const { context } = partAt(moment, lane, part) ?? {};
    return context && context['acts'] !== false ? [{ name, lane, context }] : [];
  });
  const epochOf = (fields: DataFields) => Number(fields['epoch'] ?? 0);
  const [master] = acting.toSorted((a, b) => epochOf(b.context) - epochOf(a.context));
  if (!master) return null;
  const { phase, heard, syncTo, members, next = null } = master.context;
  return {
    name: master.name,
    lane: master.lane,
    phase: Number(phase),
    heard: namesIn(heard),
    syncTo: Number(syncTo),
    members: namesIn(members),
    next: next === null ? null : namesIn(next),
  };
}

function memberAt(
  moment: Moment,
  lane: number,
  part: string,
  place: Pick<MemberNow, 'name' | 'hour'>,
): Omit<MemberNow, 'isTold'> {
  const { phase = 0, job = 0, members } = partAt(moment, lane, part)?.context ?? {};
  const known = { ...place, lane, phase: Number(phase), members: namesIn(members) };
  const isDown = moment.nodes[lane]?.down === true;
  return { ...known, job: Number(job), standing: isDown ? 'down' : standingOf(known) };
}

/** One that has not started is in no list yet. */
function standingOf({ phase, members, name }: Pick<MemberNow, 'phase' | 'members' | 'name'>) {
  if (phase > 0) return 'stands';
  return members.includes(name) ? 'works' : 'out';
}

/** What the Master wants, and before it another one by which members still go. */
function listsIn(
  members: readonly MemberNow[],
  master: MasterNow | null,
): readonly (readonly string[])[] {
  const inUse = members.filter(({ standing }) => standing === 'works' || standing === 'stands');
  const known = [...inUse, ...(master ? [master] : [])].map((one) => one.members);
  const newest = master?.next ?? master?.members ?? known[0] ?? [];
  // A newcomer has no list yet, and disputes none.
  const older = known.find((list) => list.length > 0 && list.join() !== newest.join());
  return older ? [older, newest] : [newest];
}

/** By hour: the first member at it or after it. */
function ownersBy(members: readonly string[], { hours, places }: Clock): readonly string[] {
  const byHour = new Map(members.map((member) => [places[member] ?? 0, member]));
  const owners = Array.from({ length: hours + 1 }, () => '');
  let next = '';
  // Twice round: what is after the last member belongs to the first.
  for (let hour = 2 * hours; hour > 0; hour--) {
    const place = hour > hours ? hour - hours : hour;
    next = byHour.get(place) ?? next;
    owners[place] = next;
  }
  return owners;
}

function jobsAt(
  trace: Trace,
  { event }: Moment,
  { hours, step, jobs }: Clock,
  members: readonly MemberNow[],
): readonly Job[] {
  const told = new Map<string, Pick<Job, 'done' | 'event'>>();
  for (const one of executionsOf(trace)) {
    if (one.event > event) break;
    if (one.kind === 'recalled') continue;
    const name = trace.nodes[trace.lane(one.event)]?.name ?? '';
    const { done = [] } = told.get(one.request) ?? {};
    told.set(one.request, { done: [...done, name], event: one.event });
  }
  const running = new Map(members.map(({ job, name }) => [job, name]));
  return Array.from({ length: jobs }, (_, place) => {
    const number = place + 1;
    const { done = [], event: last = -1 } = told.get(`job ${number}`) ?? {};
    const hour = (step * number) % hours || hours;
    return { number, hour, runs: running.get(number) ?? '', done, event: last };
  });
}

function namesIn(value: Json | undefined): readonly string[] {
  return Array.isArray(value) ? value.map(String) : [];
}
