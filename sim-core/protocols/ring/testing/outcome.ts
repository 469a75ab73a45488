/**
 * One-line summary of a resize, such as "waits in 2, BC work, A stopped, never 12 19 24, twice 14".
 *
 *     3 to 4   D joins A, B and C         24 jobs, ready from the start
 *     4 to 3   D leaves them              a job takes A 200 ms, B 300, C 250, D 200
 */
import type { Claim } from '../../../checkers/claim.ts';
import { judge } from '../../../checkers/claim.ts';
import { stated } from '../../../checkers/stated.ts';
import { ms } from '../../../base/time.ts';
import { keyedLuck } from '../../../base/luck.ts';
import type { TraceEvent } from '../../../kernel/event.ts';
import type { NodeReading, Recorder } from '../../../kernel/recorder.ts';
import { runWorld } from '../../../kernel/run-world.ts';
import { standardStepper } from '../../../kernel/stepper.ts';
import { BOUNDS, type WorldSpec } from '../../../kernel/world.ts';
import type { Network } from '../../../network/rules.ts';
import {
  resumedMeetsUnsynchronised,
  stoppedBeforePhase2,
  syncToBelowDone,
  twoMemberListsAtWork,
} from '../claims.ts';
import { ring, type RingOptions } from '../index.ts';
import { jobNumber } from '../messages.ts';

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

export const USUAL: Omit<RingOptions, 'members' | 'to'> = {
  jobs: JOBS,
  resize: exactly(500),
  work: { A: exactly(200), B: exactly(300), C: exactly(250), D: exactly(200) },
};

export function resized(
  change: Change,
  options: Partial<RingOptions> = {},
  more: More = {},
): Resized {
  const nodes = ring({ ...USUAL, ...CHANGES[change], ...options });
  const events: TraceEvent[] = [];
  const states = new Map<string, string>();
  const recorder: Recorder = {
    event: (event) => void events.push(event),
    settled: (_step, { name, parts }) => void states.set(name, chartState(parts)),
  };
  runWorld({
    nodes,
    network: DATAGRAMS,
    ends: ms(12_000),
    script: [],
    interventions: [],
    bounds: BOUNDS,
    choices: keyedLuck(1),
    stepper: standardStepper(),
    ...more,
    recorder,
  });
  return { events, states };
}

/** Returns the state of the Master or member part, or `dead` if the node is down. */
function chartState(parts: NodeReading['parts']): string {
  const value = parts.find(({ name }) => name === 'master' || name === 'member')?.value ?? null;
  return value === null ? 'dead' : String(value);
}

export interface Resized {
  readonly events: readonly TraceEvent[];
  /** Final state of each node. */
  readonly states: ReadonlyMap<string, string>;
}

/** Options of a run other than its nodes. */
export type More = Partial<
  Pick<WorldSpec, 'network' | 'script' | 'interventions' | 'ends' | 'choices'>
>;

/** In milliseconds. */
export function exactly(time: number) {
  return { low: ms(time), high: ms(time) };
}

export function outcomeOf(watched: Resized, change: Change, jobs = JOBS): string {
  const { events, states } = watched;
  const stateOf = (name: string) => states.get(name) ?? 'dead';
  const isAtWork = (name: string) => stateOf(name) === 'working' || stateOf(name) === 'idle';
  const working = Object.keys(USUAL.work).filter(isAtWork);
  const wanted: readonly string[] = CHANGES[change].to;
  const standing = wanted.filter((name) => !isAtWork(name) && stateOf(name) !== 'dead');
  const times = timesRun(events, jobs);
  const seen = SEEN.filter(([claim]) => isViolated(watched, claim)).map(([, words]) => words);
  return [
    masterWords(watched),
    `${working.join('') || 'none'} work`,
    ...(standing.length > 0 ? [`${standing.join('')} stopped`] : []),
    ...listed('never', times, (run) => run === 0),
    ...listed('twice', times, (run) => run > 1),
    ...seen,
  ].join(', ');
}

const SEEN: readonly (readonly [Claim, string])[] = [
  [stoppedBeforePhase2(), 'early 2'],
  [resumedMeetsUnsynchronised(), 'early 3'],
  [syncToBelowDone(), 'low cut'],
  [twoMemberListsAtWork(), 'two lists'],
];

function isViolated({ events }: Resized, claim: Claim): boolean {
  const judged = judge([claim]);
  for (const event of events) judged.see(event);
  return judged.verdicts({ events: events.length, cut: false })[0]?.outcome === 'violated';
}

function masterWords({ states }: Resized): string {
  const all = ['Master', 'Deputy'].map((name) => states.get(name) ?? 'dead');
  const state = all.find((one) => one !== 'dead' && one !== 'deputy') ?? 'dead';
  const phase = { stopping: 1, cutting: 2, releasing: 3 }[state];
  return phase === undefined ? state : `waits in ${phase}`;
}

/** Returns the number of times each job ran, starting with job 1. */
export function timesRun(events: Resized['events'], jobs: number): readonly number[] {
  const times = Array.from({ length: jobs }, () => 0);
  for (const event of events) {
    const job = jobNumber(stated(event, 'executed')?.request);
    if (job > 0) times[job - 1] = (times[job - 1] ?? 0) + 1;
  }
  return times;
}

/** Formats a list such as "never 8 10-24". Three or more consecutive jobs become a range. */
function listed(word: string, times: readonly number[], isMeant: (run: number) => boolean) {
  const jobs = times.flatMap((run, place) => (isMeant(run) ? [place + 1] : []));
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
