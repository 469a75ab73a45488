/**
 * Job ring at one moment: the positions of jobs and members on the clock, ownership according to
 * each member list, and the status of each job.
 *
 *           12 A       a job belongs to the first member at its hour or after it
 *      8 C      4 B    a newcomer at 10 takes the hours 9 and 10 from A, and no others
 */
import type { Moment } from '../../../../sim-core/trace/moment.ts';
import type { Trace } from '../../../../sim-core/trace/trace.ts';
import type {
  Master,
  Member,
  RepairedMaster,
} from '../../../../scenarios/ring/protocol/shown-data.ts';
import { getExecutions } from '../../../model/trace-index/executions.ts';
import { getFieldChanges } from '../../../model/trace-index/field-steps.ts';
import type { DataFields } from '../../../model/text/format-data.ts';
import { read, type Shape, type Shaped } from '../../../model/shapes/shape.ts';
import { readLiveRing, type LiveRing } from './live-ring.ts';

export interface JobRing {
  readonly hours: number;
  /** Member lists in use, the older first. There are two while they differ. */
  readonly lists: readonly MemberList[];
  readonly master: MasterView | null;
  /** All members that have a position, in node order. */
  readonly members: readonly MemberView[];
  /** A live ring lists only its latest jobs, and those without a result. */
  readonly jobs: readonly Job[];
  readonly live?: LiveRing;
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
  /** Number of health checks since each member last replied. */
  readonly missed: { readonly [member: string]: number };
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
  /** The name of the state machine's state, or `paused`. */
  readonly state: string;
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
  const first = findClock(trace, moment, parts);
  if (first === null) return null;
  const clock = {
    ...first,
    jobs: Math.max(first.jobs, ...listClocks(moment, parts).map(({ jobs }) => jobs)),
  };
  const { hours, places } = clock;
  const live = readLiveRing(moment, parts.member);
  const master = masterAt(moment, parts.master);
  const members = Object.entries(places).flatMap(([name, hour]): MemberView[] => {
    const lane = trace.nodes.findIndex((node) => node.name === name);
    if (lane < 0) return [];
    const hasMessageInFlight = moment.inFlight.some(({ sent }) => {
      return trace.peerLane(sent) === lane || trace.lane(sent) === lane;
    });
    const member = memberAt(moment, lane, parts.member, { name, hour, hasMessageInFlight });
    return [live && isLeftBehind(member, live) ? { ...member, status: 'out' } : member];
  });
  members.sort((a, b) => a.lane - b.lane);
  const lists = findLists(members, master, live?.members);
  return {
    hours,
    master,
    members,
    lists: lists.map((list) => ({ members: list, owners: computeOwners(list, clock) })),
    jobs: jobsAt(trace, moment, { clock, members, live }),
    ...(live && { live }),
  };
}

const MEMBER = {
  clock: { hours: 'number', step: 'number', jobs: 'number', places: { '*': 'number' } },
  phase: 'number',
  job: 'number',
  members: ['string'],
} satisfies Shape<Member>;

const MASTER = {
  term: 'number',
  missed: { '*': 'number' },
  epoch: 'number',
  phase: 'number',
  heard: ['string'],
  syncTo: 'number',
  members: ['string'],
  next: 'json',
} satisfies Shape<Master & Pick<RepairedMaster, 'term' | 'missed'>> satisfies Shape<RepairedMaster>;

type Clock = Shaped<typeof MEMBER.clock>;

/**
 * Returns the clock's configuration. Every node has the same one, and only its job count changes
 * during a run.
 */
function findClock(trace: Trace, moment: Moment, parts: RingParts): Clock | null {
  const [current] = listClocks(moment, parts);
  return current ?? findEarlierClock(trace, parts);
}

function findEarlierClock(trace: Trace, { master }: RingParts): Clock | null {
  for (const [lane, { parts }] of trace.nodes.entries()) {
    const [first] = parts.includes(master)
      ? getFieldChanges(trace, { lane, part: master }, 'clock')
      : [];
    const clock = read(MEMBER.clock, first?.value);
    if (clock.hours > 0) return clock;
  }
  return null;
}

/** Returns the clock of each running node. Clients may submit more jobs during the run. */
function listClocks(moment: Moment, { master, member }: RingParts): readonly Clock[] {
  return moment.nodes
    .flatMap((_node, lane) => [master, member].map((part) => contextAt(moment, lane, part)))
    .map((context) => read(MEMBER.clock, context?.['clock']))
    .filter(({ hours }) => hours > 0);
}

function contextAt({ nodes }: Moment, lane: number, name: string): DataFields | undefined {
  const node = nodes[lane];
  const part = node?.down ? undefined : node?.state?.parts.find((one) => one.name === name);
  return part?.value === null ? undefined : part?.context;
}

function stateAt({ nodes }: Moment, lane: number, name: string): string {
  return read('string', nodes[lane]?.state?.parts.find((one) => one.name === name)?.value);
}

/** Returns the latest Master that acts as one. It may have started as a standby. */
function masterAt(moment: Moment, part: string): MasterView | null {
  const masters = moment.nodes.flatMap(({ name }, lane) => {
    const context = contextAt(moment, lane, part);
    const acts = context && stateAt(moment, lane, part) !== 'deputy';
    return acts ? { ...read(MASTER, context), name, lane } : [];
  });
  const [master] = masters.sort((a, b) => b.term - a.term || b.epoch - a.epoch);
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
  const state = moment.nodes[lane]?.paused ? 'paused' : stateAt(moment, lane, part);
  const known = { ...place, lane, phase, members, state };
  const isDown = moment.nodes[lane]?.down === true;
  return { ...known, job, status: isDown ? 'down' : getStatus(known) };
}

/** Nobody tells a dropped member. It keeps its list, but runs no job once it has stopped. */
function isLeftBehind({ name, status, state }: MemberView, live: LiveRing): boolean {
  const isDropped = !live.taking.includes(name) && !live.members.includes(name);
  return isDropped && (status === 'stands' || state === 'suspended');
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
  recorded?: readonly string[],
): readonly (readonly string[])[] {
  const inUse = members.filter(({ status }) => status === 'works' || status === 'stands');
  const known = [...inUse, ...(master ? [master] : [])].map((one) => one.members);
  const newest = master?.next ?? master?.members ?? recorded ?? known[0] ?? [];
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

interface JobSources {
  readonly clock: Clock;
  readonly members: readonly MemberView[];
  readonly live: LiveRing | null;
}

function jobsAt(trace: Trace, { event }: Moment, { clock, members, live }: JobSources): Job[] {
  const { hours, step, jobs } = clock;
  const executions = new Map<string, Pick<Job, 'done' | 'event'>>();
  for (const one of getExecutions(trace)) {
    if (one.event > event) break;
    if (one.kind === 'recalled') continue;
    const name = trace.nodes[trace.lane(one.event)]?.name ?? '';
    const { done = [] } = executions.get(one.request) ?? {};
    executions.set(one.request, { done: [...done, name], event: one.event });
  }
  const running = new Map(members.map(({ job, name }) => [job, name]));
  const numbers = live ? [...live.runners.keys()] : Array.from({ length: jobs }, (_, n) => n + 1);
  return numbers.map((number) => {
    const { done: seen = [], event: last = -1 } = executions.get(`job ${number}`) ?? {};
    const done = live?.runners.get(number) ?? seen;
    const hour = (step * number) % hours || hours;
    return { number, hour, runs: running.get(number) ?? '', done, event: last };
  });
}
