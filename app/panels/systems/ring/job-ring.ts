/**
 * Job ring at one moment: the positions of jobs and members on the clock, ownership according to
 * each member list, and the status of each job.
 *
 *           12 A       a job belongs to the first member at its hour or after it
 *      8 C      4 B    a newcomer at 10 takes the hours 9 and 10 from A, and no others
 */
import type { Moment } from '../../../../sim-core/trace/moment.ts';
import type { Trace } from '../../../../sim-core/trace/trace.ts';
import type { Master, Member, RepairedMaster } from '../../../../sim-core/protocols/shown-data.ts';
import { getExecutions } from '../../../model/trace-index/executions.ts';
import { getFieldChanges } from '../../../model/trace-index/field-steps.ts';
import type { DataFields } from '../../../model/text/format-data.ts';
import { read, type Shape, type Shaped } from '../../../model/shapes/shape.ts';

export interface JobRing {
  readonly hours: number;
  /** Member lists in use, the older first. There are two while they differ. */
  readonly lists: readonly MemberList[];
  readonly master: MasterView | null;
  /** All members that have a position, in node order. */
  readonly members: readonly MemberView[];
  readonly jobs: readonly Job[];
}

interface MemberList {
  readonly members: readonly string[];
  /** Owner by hour. Hours start at 1, so index 0 is unused. */
  readonly owners: readonly string[];
}

export interface MasterView {
  readonly name: string;
  readonly lane: number;
  /** 0: normal operation. 1: members stop. 2: members catch up. 3: members resume. */
  readonly phase: number;
  /** Members that have replied in this phase. */
  readonly heard: readonly string[];
  /** The current list, and the next list during a resize (otherwise null). */
  readonly members: readonly string[];
  readonly next: readonly string[] | null;
  /** During a resize, the old list applies up to this job. */
  readonly syncTo: number;
}

export interface MemberView {
  readonly name: string;
  readonly lane: number;
  readonly hour: number;
  readonly phase: number;
  /** `works`: active. `stands`: blocked by a resize. `out`: not in the list. `down`: crashed. */
  readonly status: 'works' | 'stands' | 'out' | 'down';
  /** The list that this member uses. */
  readonly members: readonly string[];
  /** The running job, or 0. */
  readonly job: number;
  /** True if a message to or from this member is in flight. */
  readonly hasMessageInFlight: boolean;
}

export interface Job {
  readonly number: number;
  readonly hour: number;
  /** The member that is running the job, or ''. */
  readonly runs: string;
  /** For each completed execution, the member that ran it. */
  readonly done: readonly string[];
  /** The latest event that reported an execution, or -1. */
  readonly event: number;
}

export interface RingParts {
  readonly master: string;
  readonly member: string;
}

export function computeJobRing(trace: Trace, moment: Moment, parts: RingParts): JobRing | null {
  const first = findClock(trace, parts);
  if (first === null) return null;
  const clock = { ...first, jobs: Math.max(first.jobs, ...listJobCounts(moment, parts)) };
  const { hours, places } = clock;
  const members = Object.entries(places).flatMap(([name, hour]): MemberView[] => {
    const lane = trace.nodes.findIndex((node) => node.name === name);
    if (lane < 0) return [];
    const hasMessageInFlight = moment.inFlight.some(({ sent }) => {
      return trace.peerLane(sent) === lane || trace.lane(sent) === lane;
    });
    return [memberAt(moment, lane, parts.member, { name, hour, hasMessageInFlight })];
  });
  members.sort((a, b) => a.lane - b.lane);
  const master = masterAt(moment, parts.master);
  const lists = findLists(members, master);
  return {
    hours,
    master,
    members,
    lists: lists.map((list) => ({ members: list, owners: computeOwners(list, clock) })),
    jobs: jobsAt(trace, moment, clock, members),
  };
}

const MEMBER = {
  clock: { hours: 'number', step: 'number', jobs: 'number', places: { '*': 'number' } },
  phase: 'number',
  job: 'number',
  members: ['string'],
} satisfies Shape<Member>;

const MASTER = {
  acts: 'json',
  epoch: 'number',
  phase: 'number',
  heard: ['string'],
  syncTo: 'number',
  members: ['string'],
  next: 'json',
} satisfies Shape<Master & Pick<RepairedMaster, 'acts'>> satisfies Shape<RepairedMaster>;

type Clock = Shaped<typeof MEMBER.clock>;

/**
 * Returns the clock's configuration. Every node has the same one, and only its job count changes
 * during a run.
 */
function findClock(trace: Trace, { master }: RingParts): Clock | null {
  for (const [lane, { parts }] of trace.nodes.entries()) {
    const [first] = parts.includes(master)
      ? getFieldChanges(trace, { lane, part: master }, 'clock')
      : [];
    const clock = read(MEMBER.clock, first?.value);
    if (clock.hours > 0) return clock;
  }
  return null;
}

/** Returns the job count known to each node. Clients may submit more jobs during the run. */
function listJobCounts(moment: Moment, { master, member }: RingParts): readonly number[] {
  return moment.nodes.flatMap((_node, lane) =>
    [master, member].map((part) => read(MEMBER, contextAt(moment, lane, part)).clock.jobs),
  );
}

function contextAt({ nodes }: Moment, lane: number, name: string): DataFields | undefined {
  const node = nodes[lane];
  const part = node?.down ? undefined : node?.state?.parts.find((one) => one.name === name);
  return part?.value === null ? undefined : part?.context;
}

/** Returns the active Master. Any others are standbys. */
function masterAt(moment: Moment, part: string): MasterView | null {
  const masters = moment.nodes.flatMap(({ name }, lane) => {
    const context = contextAt(moment, lane, part);
    return context ? { ...read(MASTER, context), name, lane } : [];
  });
  const [master] = masters.filter(({ acts }) => acts !== false).sort((a, b) => b.epoch - a.epoch);
  if (!master) return null;
  return { ...master, next: master.next === null ? null : read(['string'], master.next) };
}

function memberAt(
  moment: Moment,
  lane: number,
  part: string,
  place: Pick<MemberView, 'name' | 'hour' | 'hasMessageInFlight'>,
): MemberView {
  const { phase, job, members } = read(MEMBER, contextAt(moment, lane, part));
  const known = { ...place, lane, phase, members };
  const isDown = moment.nodes[lane]?.down === true;
  return { ...known, job, status: isDown ? 'down' : getStatus(known) };
}

/** A member that has not started is not in a list yet. */
function getStatus({ phase, members, name }: Pick<MemberView, 'phase' | 'members' | 'name'>) {
  if (phase > 0) return 'stands';
  return members.includes(name) ? 'works' : 'out';
}

/**
 * Returns the Master's newest list, preceded by an older list if some members still use the older
 * one.
 */
function findLists(
  members: readonly MemberView[],
  master: MasterView | null,
): readonly (readonly string[])[] {
  const inUse = members.filter(({ status }) => status === 'works' || status === 'stands');
  const known = [...inUse, ...(master ? [master] : [])].map((one) => one.members);
  const newest = master?.next ?? master?.members ?? known[0] ?? [];
  // A newcomer has no list yet, so it causes no conflict.
  const older = known.find((list) => list.length > 0 && list.join() !== newest.join());
  return older ? [older, newest] : [newest];
}

/** Returns the owner of each hour: the first member at or after it. */
function computeOwners(members: readonly string[], { hours, places }: Clock): readonly string[] {
  const byHour = new Map(members.map((member) => [places[member] ?? 0, member]));
  const owners = Array.from({ length: hours + 1 }, () => '');
  let next = '';
  // Two passes handle the wrap-around: hours after the last member belong to the first.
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
  members: readonly MemberView[],
): readonly Job[] {
  const executions = new Map<string, Pick<Job, 'done' | 'event'>>();
  for (const one of getExecutions(trace)) {
    if (one.event > event) break;
    if (one.kind === 'recalled') continue;
    const name = trace.nodes[trace.lane(one.event)]?.name ?? '';
    const { done = [] } = executions.get(one.request) ?? {};
    executions.set(one.request, { done: [...done, name], event: one.event });
  }
  const running = new Map(members.map(({ job, name }) => [job, name]));
  return Array.from({ length: jobs }, (_, place) => {
    const number = place + 1;
    const { done = [], event: last = -1 } = executions.get(`job ${number}`) ?? {};
    const hour = (step * number) % hours || hours;
    return { number, hour, runs: running.get(number) ?? '', done, event: last };
  });
}
