/**
 * The odds against the rarest outcome of a protocol's random tests. A test may have to come out the
 * same way many times in a row: in a loop that it can end, or beside a count of its outcomes.
 */
import { getOrAdd } from '../../../base/get-or-add.ts';
import type { Scope } from './scope.ts';

interface Place {
  readonly scope: Scope | null;
  /** The length of the collections around it. */
  readonly turns: number;
}

/** The run itself shows whether a single `choice` has had each outcome. An `index` is no test. */
type TestKind = 'draw' | 'choice' | 'index';

export class Odds {
  /** The function whose code is being read. */
  scope: Scope | null = null;
  /** True in the test of a loop that always takes all its turns. */
  isInPlainLoop = false;
  private turns = 1;
  private readonly tests: (Place & { readonly odds: number; readonly kind: TestKind })[] = [];
  private readonly longestCounts = new Map<Scope | null, number>();
  private readonly callers = new Map<Scope | null, Place[]>();
  private readonly runs = new Map<Scope | null, number>();

  addTest(odds: number, kind: TestKind): void {
    if (odds > 1) this.tests.push({ scope: this.scope, turns: this.turns, odds, kind });
  }

  /** Notes the limit of a variable that counts. Any test of the function may feed it. */
  addCount(length: number): void {
    const longest = this.longestCounts.get(this.scope) ?? 1;
    if (!this.isInPlainLoop) this.longestCounts.set(this.scope, Math.max(length, longest));
  }

  addCall(callee: Scope): void {
    getOrAdd(this.callers, callee, () => []).push({ scope: this.scope, turns: this.turns });
  }

  /** Reads the body of a loop over a collection. */
  repeat(turns: number, read: () => void): void {
    const outer = this.turns;
    this.turns *= turns;
    read();
    this.turns = outer;
  }

  /** Returns the number of combinations of all draws, if each is made once. */
  countCombinations(): number {
    const draws = this.tests.filter(({ kind }) => kind !== 'choice');
    return draws.reduce((product, { odds }) => product * odds, 1);
  }

  /** Returns the number of draws in which the rarest streak is expected once, or 0. */
  countStreakDraws(): number {
    const needs = this.tests.map(({ scope, turns, odds, kind }) => {
      const runs = Math.ceil(turns * this.countRuns(scope));
      return runs === 1 || kind === 'index' ? 0 : runs * raise(odds, runs);
    });
    return Math.max(0, ...needs);
  }

  /** Returns how often a function's code may run in one pass of a handler or a script. */
  private countRuns(scope: Scope | null): number {
    const known = this.runs.get(scope);
    if (known !== undefined) return known;
    // A recursion reads this entry.
    this.runs.set(scope, Infinity);
    const byCaller = Map.groupBy(this.callers.get(scope) ?? [], (place) => place.scope);
    const calls = [...byCaller].map(([caller, places]) => {
      return this.countRuns(caller) * places.reduce((sum, { turns }) => sum + turns, 0);
    });
    const runs = Math.max(1, ...calls) * (this.longestCounts.get(scope) ?? 1);
    this.runs.set(scope, runs);
    return runs;
  }
}

/** Engines differ in the last bits of a power, so this multiplies. */
export function raise(base: number, exponent: number): number {
  if (!Number.isInteger(exponent) || exponent < 0 || exponent > 64) return NaN;
  return Array.from({ length: exponent }).reduce<number>((product) => product * base, 1);
}
