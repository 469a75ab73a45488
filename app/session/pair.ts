/**
 * Differences between two compared runs, and navigation between them. Events are paired by identity
 * and not by time, so an event that a lost message delays is still the same event.
 */
import type { Trace } from '../../sim-core/trace/trace.ts';
import { goTo, player, type Player } from './player.ts';
import { isShown, type Direction } from '../axis/steps.ts';
import { turnToOther } from './beside.ts';
import { ABSENT, compareRuns, SAME, type Comparison } from '../run/comparison.ts';
import { nameWords } from '../words/claim-words.ts';
import { current, type Current } from './current.ts';
import { once } from '../page/once.ts';
import { type OpenRun, hasRecipe } from '../run/open-run.ts';
import type { ToldVerdict } from '../words/tone.ts';

export type HalfName = 'upper' | 'lower';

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
export interface Differing {
  /** -1 if the event occurs only in the other run. */
  readonly upper: number;
  readonly lower: number;
  /** The event's time, in the upper run if it occurs there. */
  readonly at: number;
}

export function pairOf(
  { run, against }: Pick<Current, 'run' | 'against'>,
  { under }: Pick<Player, 'under'>,
): RunPair | null {
  if (!run || !against || !hasRecipe(run)) return null;
  const [upper, lower] = under ? [against, run] : [run, against];
  return { upper, lower, looked: under ? 'lower' : 'upper', ...compared(upper.trace, lower.trace) };
}

/** Returns an event's counterpart in the other run, or null. */
export function likeOf(
  { comparison, back }: RunPair,
  place: HalfName,
  event: number,
): number | null {
  const like = (place === 'upper' ? comparison.pairs : back)[event] ?? -1;
  return like < 0 ? null : like;
}

/**
 * Lists the differences in time order. Includes bookkeeping events only if they are shown or
 * nothing else differs.
 */
export function differencesOf(pair: RunPair, all: boolean): readonly Differing[] {
  const { upper, lower, comparison } = pair;
  const isOn = (trace: Trace, event: number) => isShown(trace.kind(event), all);
  const found: Differing[] = [];
  comparison.differsA.forEach((differs, event) => {
    if (differs === SAME || !isOn(upper.trace, event)) return;
    const like = comparison.pairs[event] ?? -1;
    found.push({ upper: event, lower: like, at: upper.trace.at(event) });
  });
  comparison.differsB.forEach((differs, event) => {
    if (differs !== ABSENT || !isOn(lower.trace, event)) return;
    found.push({ upper: -1, lower: event, at: lower.trace.at(event) });
  });
  if (found.length === 0 && !all && comparison.first) return differencesOf(pair, true);
  return found.sort((a, b) => a.at - b.at || sideOf(a) - sideOf(b));
}

export interface Counts {
  readonly above: number;
  readonly below: number;
  /** Events that occur in both runs, with a different time or data. */
  readonly changed: number;
}

export function countsOf(differences: readonly Differing[]): Counts {
  const above = differences.filter(({ lower }) => lower < 0).length;
  const below = differences.filter(({ upper }) => upper < 0).length;
  return { above, below, changed: differences.length - above - below };
}

/** Returns the next or previous difference from the current position, or null. */
export function nextDifference(
  differences: readonly Differing[],
  { looked }: Pick<RunPair, 'looked'>,
  { selected, at }: Pick<Player, 'selected' | 'at'>,
  by: Direction,
): Differing | null {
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
  readonly above: ToldVerdict | null;
  readonly below: ToldVerdict | null;
  readonly differs: boolean;
}

/**
 * Lists the claims of both runs. Those with different verdicts come first, in the upper run's
 * order.
 */
export function verdictRows({ upper, lower }: RunPair): readonly VerdictRow[] {
  const claims = new Map(
    [...upper.verdicts, ...lower.verdicts].map((one) => [one.claim, nameWords(one)]),
  );
  const of = (run: OpenRun, claim: string) =>
    run.verdicts.find((verdict) => verdict.claim === claim) ?? null;
  const rows = [...claims].map(([claim, words]) => {
    const [above, below] = [of(upper, claim), of(lower, claim)];
    return { claim, words, above, below, differs: above?.tone !== below?.tone };
  });
  return [...rows.filter(({ differs }) => differs), ...rows.filter(({ differs }) => !differs)];
}

/** Moves to the next or previous difference, wrapping around at the ends. */
export function stepDifference(by: Direction): void {
  const pair = pairOf(current.getState(), player.getState());
  if (!pair) return;
  const state = player.getState();
  const differences = differencesOf(pair, state.all);
  const next = nextDifference(differences, pair, state, by) ?? differences.at(by === 1 ? 0 : -1);
  if (next) goToDifference(pair, next);
}

/** Goes to a difference. Swaps the active run if the event occurs only in the other run. */
export function goToDifference(pair: RunPair, events: Pick<Differing, HalfName>): void {
  const { looked } = pair;
  const place = events[looked] >= 0 ? looked : looked === 'upper' ? 'lower' : 'upper';
  if (place !== looked) turnToOther(events[place]);
  player.setState(goTo(events[place], pair[place].trace));
}

type Compared = Pick<RunPair, 'comparison' | 'back'>;

const known = new WeakMap<Trace, WeakMap<Trace, Compared>>();

function compared(a: Trace, b: Trace): Compared {
  const others = once(known, a, () => new WeakMap<Trace, Compared>());
  return once(others, b, () => {
    const comparison = compareRuns(a, b);
    const back = new Int32Array(b.length).fill(-1);
    comparison.pairs.forEach((other, index) => {
      if (other >= 0) back[other] = index;
    });
    return { comparison, back };
  });
}

function sideOf({ upper }: Differing): number {
  return upper >= 0 ? 0 : 1;
}
