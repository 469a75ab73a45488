/**
 * One-line summary of a resize, such as "waits in 2, BC work, A stopped, never 12 19 24, twice 14".
 *
 *     3 to 4   D joins A, B and C         24 jobs, ready from the start
 *     4 to 3   D leaves them              a job takes A 200 ms, B 300, C 250, D 200
 */
import type { Claim } from '../../../../sim-core/checkers/claims/claim.ts';
import { createMonitors } from '../../../../sim-core/checkers/claims/claim.ts';
import { readFact } from '../../../../sim-core/checkers/claims/stated.ts';
import { ms } from '../../../../sim-core/base/time.ts';
import { keyedRng } from '../../../../sim-core/base/random/rng.ts';
import type { TraceEvent } from '../../../../sim-core/kernel/events/event.ts';
import type { NodeReading, Recorder } from '../../../../sim-core/kernel/events/recorder.ts';
import { runWorld } from '../../../../sim-core/kernel/run-world.ts';
import { standardStepper } from '../../../../sim-core/kernel/parts/stepper.ts';
import { BOUNDS, type WorldSpec } from '../../../../sim-core/kernel/world/world.ts';
import type { Network } from '../../../../sim-core/network/rules.ts';
import {
  resumedMeetsUnsynchronised,
  stoppedBeforePhase2,
  syncToBelowDone,
  twoMemberListsAtWork,
} from '../claims/claims.ts';
import { ring, type RingOptions } from '../index.ts';
import { jobNumber } from '../nodes/messages.ts';

export const JOBS = 24;

export const CHANGES = {
  '3 to 4': { members: ['A', 'B', 'C'], to: ['A', 'B', 'C', 'D'] },
  '4 to 3': { members: ['A', 'B', 'C', 'D'], to: ['A', 'B', 'C'] },
} as const;

export type Change = keyof typeof CHANGES;

/** Each message takes 5 ms. Messages can be lost independently and reordered. */
const DATAGRAMS: Network = {
  links: 'unordered',
  rules: [{ type: 'latency', latency: { shape: 'fixed', micros: ms(5) } }],
};

export const DEFAULT_OPTIONS: Omit<RingOptions, 'members' | 'to'> = {
  jobs: JOBS,
  resize: exactly(500),
  work: { A: exactly(200), B: exactly(300), C: exactly(250), D: exactly(200) },
};

export function runResize(
  change: Change,
  options: Partial<RingOptions> = {},
  worldOptions: WorldOptions = {},
): ResizeRun {
  const nodes = ring({ ...DEFAULT_OPTIONS, ...CHANGES[change], ...options });
  const events: TraceEvent[] = [];
  const states = new Map<string, string>();
  const recorder: Recorder = {
    event: (event) => void events.push(event),
    settled: (_step, { name, parts }) => void states.set(name, getMachineState(parts)),
  };
  runWorld({
    nodes,
    network: DATAGRAMS,
    ends: ms(12_000),
    script: [],
    interventions: [],
    bounds: BOUNDS,
    choices: keyedRng(1),
    stepper: standardStepper(),
    ...worldOptions,
    recorder,
  });
  return { events, states };
}

/** Returns the state of the Master or member part, or `dead` if the node is down. */
function getMachineState(parts: NodeReading['parts']): string {
  const value = parts.find(({ name }) => name === 'master' || name === 'member')?.value ?? null;
  return value === null ? 'dead' : String(value);
}

export interface ResizeRun {
  readonly events: readonly TraceEvent[];
  /** Final state of each node. */
  readonly states: ReadonlyMap<string, string>;
}

/** Options of a run other than its nodes. */
export type WorldOptions = Partial<
  Pick<WorldSpec, 'network' | 'script' | 'interventions' | 'ends' | 'choices'>
>;

/** Returns a range of exactly this many milliseconds. */
export function exactly(time: number) {
  return { low: ms(time), high: ms(time) };
}

export function summarizeOutcome(resize: ResizeRun, change: Change, jobs = JOBS): string {
  const { events, states } = resize;
  const getState = (name: string) => states.get(name) ?? 'dead';
  const isWorking = (name: string) => getState(name) === 'working' || getState(name) === 'idle';
  const working = Object.keys(DEFAULT_OPTIONS.work).filter(isWorking);
  const wanted: readonly string[] = CHANGES[change].to;
  const stopped = wanted.filter((name) => !isWorking(name) && getState(name) !== 'dead');
  const times = countJobRuns(events, jobs);
  const violations = CLAIM_LABELS.filter(([claim]) => isViolated(resize, claim)).map(
    ([, words]) => words,
  );
  return [
    describeMaster(resize),
    `${working.join('') || 'none'} work`,
    ...(stopped.length > 0 ? [`${stopped.join('')} stopped`] : []),
    ...formatJobList('never', times, (run) => run === 0),
    ...formatJobList('twice', times, (run) => run > 1),
    ...violations,
  ].join(', ');
}

const CLAIM_LABELS: readonly (readonly [Claim, string])[] = [
  [stoppedBeforePhase2(), 'early 2'],
  [resumedMeetsUnsynchronised(), 'early 3'],
  [syncToBelowDone(), 'low cut'],
  [twoMemberListsAtWork(), 'two lists'],
];

function isViolated({ events }: ResizeRun, claim: Claim): boolean {
  const judged = createMonitors([claim]);
  for (const event of events) judged.see(event);
  return judged.verdicts({ events: events.length, cut: false })[0]?.outcome === 'violated';
}

function describeMaster({ states }: ResizeRun): string {
  const masterStates = ['Master', 'Deputy'].map((name) => states.get(name) ?? 'dead');
  const state =
    masterStates.find((candidate) => candidate !== 'dead' && candidate !== 'deputy') ?? 'dead';
  const phase = { stopping: 1, cutting: 2, releasing: 3 }[state];
  return phase === undefined ? state : `waits in ${phase}`;
}

/** Returns the number of times each job ran, starting with job 1. */
export function countJobRuns(events: ResizeRun['events'], jobs: number): readonly number[] {
  const times = Array.from({ length: jobs }, () => 0);
  for (const event of events) {
    const job = jobNumber(readFact(event, 'executed')?.request);
    if (job > 0) times[job - 1] = (times[job - 1] ?? 0) + 1;
  }
  return times;
}

/** Formats a list such as "never 8 10-24". Three or more consecutive jobs become a range. */
function formatJobList(word: string, times: readonly number[], matches: (run: number) => boolean) {
  const jobs = times.flatMap((run, index) => (matches(run) ? [index + 1] : []));
  const words: string[] = [];
  for (let from = 0; from < jobs.length;) {
    let upTo = from;
    while (jobs[upTo + 1] === (jobs[upTo] ?? 0) + 1) upTo++;
    const isRange = upTo - from > 1;
    words.push(isRange ? `${jobs[from]}-${jobs[upTo]}` : jobs.slice(from, upTo + 1).join(' '));
    from = upTo + 1;
  }
  return words.length === 0 ? [] : [`${word} ${words.join(' ')}`];
}
