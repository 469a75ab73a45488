/** Timed runs whose random draws the caller chooses, and their conversion to run specs. */
import type { Range } from '../../base/random/integers.ts';
import { keyedRng } from '../../base/random/rng.ts';
import type { Claim, Verdict } from '../../checkers/claims/claim.ts';
import { nameDraw, readDraws } from '../../kernel/schedule/chosen-draws.ts';
import type { Recorder } from '../../kernel/events/recorder.ts';
import type { Cluster } from '../../lesson/scenario.ts';
import type { TimedRun } from '../../lesson/timed-run.ts';
import type { Draw, Intervention, RunSpec } from '../../spec/spec.ts';
import { runCluster, type RunOptions, type RunResult } from '../run.ts';

/** Gives the highest value of a range, and misses every chance. 0 does the opposite. */
export const MAX_DRAW = 0xffff_ffff;

/** Returns the draw that gives this value of a range, or the nearest one. */
export function toDraw(value: number, { low, high }: Range): number {
  if (value <= low) return 0;
  if (value >= high) return MAX_DRAW;
  return Math.floor(((value - low + 0.5) / (high - low + 1)) * (MAX_DRAW + 1));
}

/** Returns undefined to keep the run's own draw. */
export type DrawChooser = (domain: string, key: string, counter: number) => number | undefined;

export interface MadeDraw {
  readonly name: string;
  readonly draw: Draw;
  /** The latest event before it, or -1. */
  readonly event: number;
  /** False if the seed gives this value. */
  readonly isChosen: boolean;
}

export interface PlayedRun {
  /** Its interventions have no draws of their own. */
  readonly base: TimedRun;
  readonly result: RunResult;
  readonly draws: readonly MadeDraw[];
}

interface PlayOptions extends Pick<RunOptions, 'stepper' | 'record' | 'recorder' | 'afterStep'> {
  readonly choose?: DrawChooser;
}

export function playTimed(
  cluster: Cluster,
  { seed, interventions }: TimedRun,
  { choose, recorder: watcher, ...options }: PlayOptions = {},
): PlayedRun {
  const own = keyedRng(seed);
  const given = readDraws(interventions);
  const draws: MadeDraw[] = [];
  let event = -1;
  const u32 = (domain: string, key: string, counter: number): number => {
    const name = nameDraw(domain, key, counter);
    const usual = own.u32(domain, key, counter);
    const value = choose?.(domain, key, counter) ?? given.get(name) ?? usual;
    draws.push({ name, draw: [domain, key, counter, value], event, isChosen: value !== usual });
    return value;
  };
  const recorder: Recorder = {
    ...watcher,
    event(one, entered) {
      event = one.index;
      watcher?.event(one, entered);
    },
  };
  const base = withDraws({ seed, interventions }, []);
  const all = { ...options, recorder, rng: { u32 }, skipFingerprint: true };
  return { base, draws, result: runCluster(cluster, toBareSpec(base), all) };
}

/** Returns the run with these draws in place of those that it has chosen. */
export function withDraws({ seed, interventions }: TimedRun, draws: readonly Draw[]): TimedRun {
  const enumerates = interventions.some((one) => one.do === 'draws' && one.enumerates);
  const chosen: Intervention = { do: 'draws', draws, ...(enumerates && { enumerates }) };
  const others = interventions.filter((one) => one.do !== 'draws');
  return { seed, interventions: draws.length > 0 || enumerates ? [...others, chosen] : others };
}

/** Returns a run that repeats the played one up to this event. */
export function toTimedRun({ base, draws }: PlayedRun, until = Infinity): TimedRun {
  const chosen = draws.filter(({ isChosen, event }) => isChosen && event <= until);
  return withDraws(base, [...new Map(chosen.map(({ name, draw }) => [name, draw])).values()]);
}

/** Returns the last event that a violation needs. */
export function findLastEvent({ kind }: Pick<Claim, 'kind'>, { witness, code }: Verdict): number {
  const isEarly = kind !== 'eventually' && code !== 'claim-error' && witness.length > 0;
  return isEarly ? Math.max(...witness) : Infinity;
}

/** A spec for `runCluster`. Its code keeps a protocol's verdicts as they are. */
export function toBareSpec({ seed, interventions }: TimedRun): RunSpec {
  return { scenario: '', code: '', variant: '', parameters: {}, seed, interventions };
}
