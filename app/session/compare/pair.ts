/**
 * Differences between two compared runs, and navigation from one difference to the next. Events are
 * paired by identity, not by time. An event still has its counterpart if a lost message delays it.
 */
import type { Trace } from '../../../sim-core/trace/trace.ts';
import type { Player } from '../player.ts';
import { isShown, type Direction } from '../../model/axis/steps.ts';
import { ABSENT, compareRuns, SAME, type Comparison } from '../../model/run/comparison.ts';
import { formatClaimName } from '../../model/text/claim-text.ts';
import type { SessionState } from '../current.ts';
import { memoize } from '../../ui/page/memoize.ts';
import { type OpenRun, hasSpec } from '../../model/run/open-run.ts';
import type { Axis } from '../../model/axis/axis.ts';
import { findParting, findPartingTime, type Parting } from '../../model/run/parting.ts';
import type { DisplayVerdict } from '../../model/text/tone.ts';

export const HALVES = ['upper', 'lower'] as const;
export type HalfName = (typeof HALVES)[number];

export interface RunPair {
  readonly upper: OpenRun;
  readonly lower: OpenRun;
  readonly comparison: Comparison;
  /** For each event of the lower run, its counterpart in the upper run, or -1. */
  readonly back: Int32Array;
  /** The active run, which the user inspects, steps through and edits. */
  readonly looked: HalfName;
}

/** An event without a counterpart in the other run, or two counterparts that differ. */
export interface RunDifference {
  /** -1 if the event occurs only in the other run. */
  readonly upper: number;
  readonly lower: number;
  /** The event's time, in the upper run if it occurs there. */
  readonly at: number;
}

export function getRunPair(
  { run, against }: Pick<SessionState, 'run' | 'against'>,
  { under }: Pick<Player, 'under'>,
): RunPair | null {
  if (!run || !against || !hasSpec(run)) return null;
  const [upper, lower] = under ? [against, run] : [run, against];
  return {
    upper,
    lower,
    looked: under ? 'lower' : 'upper',
    ...compareCached(upper.trace, lower.trace),
  };
}

const partings = new WeakMap<Comparison, { readonly parting: Parting | null }>();

/** Returns the event from which the runs end differently, or null if they end alike. */
export function getParting(pair: Omit<RunPair, 'looked'>): Parting | null {
  const { upper, lower, comparison, back } = pair;
  return memoize(partings, comparison, () => ({
    parting: findParting(
      { run: upper, counterparts: comparison.pairs },
      { run: lower, counterparts: back },
    ),
  })).parting;
}

/** Returns the time at which this axis draws the parting, or null if there is none. */
export function getPartingTime(pair: Omit<RunPair, 'looked'>, axis: Axis): number | null {
  const parting = getParting(pair);
  return parting && findPartingTime(parting, axis);
}

/** Returns an event's counterpart in the other run, or null. */
export function findCounterpart(
  { comparison, back }: RunPair,
  half: HalfName,
  event: number,
): number | null {
  const counterpart = (half === 'upper' ? comparison.pairs : back)[event] ?? -1;
  return counterpart < 0 ? null : counterpart;
}

/**
 * Lists the differences in time order. Includes bookkeeping events only if they are shown or
 * nothing else differs.
 */
export function listDifferences(pair: RunPair, all: boolean): readonly RunDifference[] {
  const { upper, lower, comparison } = pair;
  const isVisible = (trace: Trace, event: number) => isShown(trace.kind(event), all);
  const differences: RunDifference[] = [];
  comparison.differsA.forEach((differs, event) => {
    if (differs === SAME || !isVisible(upper.trace, event)) return;
    const counterpart = comparison.pairs[event] ?? -1;
    differences.push({ upper: event, lower: counterpart, at: upper.trace.at(event) });
  });
  comparison.differsB.forEach((differs, event) => {
    if (differs !== ABSENT || !isVisible(lower.trace, event)) return;
    differences.push({ upper: -1, lower: event, at: lower.trace.at(event) });
  });
  if (differences.length === 0 && !all && comparison.first) return listDifferences(pair, true);
  return differences.sort((a, b) => a.at - b.at || sideRank(a) - sideRank(b));
}

export interface DifferenceCounts {
  readonly above: number;
  readonly below: number;
  /** Events that occur in both runs, with a different time or data. */
  readonly changed: number;
}

export function countDifferences(differences: readonly RunDifference[]): DifferenceCounts {
  const above = differences.filter(({ lower }) => lower < 0).length;
  const below = differences.filter(({ upper }) => upper < 0).length;
  return { above, below, changed: differences.length - above - below };
}

/** Returns the next or previous difference from the current position, or null. */
export function nextDifference(
  differences: readonly RunDifference[],
  { looked }: Pick<RunPair, 'looked'>,
  { selected, at }: Pick<Player, 'selected' | 'at'>,
  by: Direction,
): RunDifference | null {
  const here = differences.findIndex((one) => selected !== null && one[looked] === selected);
  if (here >= 0) return differences[here + by] ?? null;
  const after = differences.findIndex((one) => one.at > at);
  const next = after < 0 ? differences.length : after;
  return differences[by === 1 ? next : next - 1] ?? null;
}

export interface VerdictRow {
  readonly claim: string;
  readonly words: string;
  /** Null if the claim is not checked in that variant. */
  readonly above: DisplayVerdict | null;
  readonly below: DisplayVerdict | null;
  readonly differs: boolean;
}

/**
 * Lists the claims of both runs. Those with different verdicts come first, in the upper run's
 * order.
 */
export function verdictRows({ upper, lower }: RunPair): readonly VerdictRow[] {
  const claims = new Map(
    [...upper.verdicts, ...lower.verdicts].map((one) => [one.claim, formatClaimName(one)]),
  );
  const of = (run: OpenRun, claim: string) =>
    run.verdicts.find((verdict) => verdict.claim === claim) ?? null;
  const rows = [...claims].map(([claim, words]) => {
    const above = of(upper, claim);
    const below = of(lower, claim);
    return { claim, words, above, below, differs: above?.tone !== below?.tone };
  });
  return [...rows.filter(({ differs }) => differs), ...rows.filter(({ differs }) => !differs)];
}

type Pairing = Pick<RunPair, 'comparison' | 'back'>;

const cache = new WeakMap<Trace, WeakMap<Trace, Pairing>>();

function compareCached(a: Trace, b: Trace): Pairing {
  const others = memoize(cache, a, () => new WeakMap<Trace, Pairing>());
  return memoize(others, b, () => {
    const comparison = compareRuns(a, b);
    const back = new Int32Array(b.length).fill(-1);
    comparison.pairs.forEach((other, index) => {
      if (other >= 0) back[other] = index;
    });
    return { comparison, back };
  });
}

function sideRank({ upper }: RunDifference): number {
  return upper >= 0 ? 0 : 1;
}
