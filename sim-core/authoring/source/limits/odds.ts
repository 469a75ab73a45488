/**
 * The odds against the rarest outcome of a protocol's random tests. A test in a loop, or in a
 * helper with several callers, may have to come out the same way each time.
 */
import { getOrAdd } from '../../../base/get-or-add.ts';
import type { Scope } from './scope.ts';

interface RandomTest {
  readonly scope: Scope | null;
  readonly odds: number;
  /** The run itself shows whether a single choice has had each outcome. */
  readonly isChoice: boolean;
}

export class Odds {
  /** The function whose code is being read. */
  scope: Scope | null = null;
  private readonly tests: RandomTest[] = [];
  private readonly longestLoops = new Map<Scope | null, number>();
  private readonly callers = new Map<Scope | null, (Scope | null)[]>();
  private readonly runs = new Map<Scope | null, number>();

  addTest(odds: number, isChoice: boolean): void {
    if (odds > 1) this.tests.push({ scope: this.scope, odds, isChoice });
  }

  /** Notes a loop or a count. All of the function is taken to be within it. */
  addLoop(length: number): void {
    this.longestLoops.set(this.scope, Math.max(length, this.longestLoops.get(this.scope) ?? 1));
  }

  addCall(callee: Scope): void {
    getOrAdd(this.callers, callee, () => []).push(this.scope);
  }

  /** Returns the number of draws in which each combination is expected once. */
  countDraws(): number {
    return this.tests.reduce((product, { scope, odds, isChoice }) => {
      const runs = this.countRuns(scope);
      return isChoice && runs === 1 ? product : product * runs * raise(odds, runs);
    }, 1);
  }

  /** Returns how often a function's code may run in one pass of a handler or a script. */
  private countRuns(scope: Scope | null): number {
    const known = this.runs.get(scope);
    if (known !== undefined) return known;
    // A recursion reads this entry.
    this.runs.set(scope, Infinity);
    const callers = this.callers.get(scope) ?? [];
    const calls = callers.reduce((sum, caller) => sum + this.countRuns(caller), 0);
    const runs = Math.ceil((calls || 1) * (this.longestLoops.get(scope) ?? 1));
    this.runs.set(scope, runs);
    return runs;
  }
}

/** Engines differ in the last bits of a power, so this multiplies. */
export function raise(base: number, exponent: number): number {
  if (!Number.isInteger(exponent) || exponent < 0 || exponent > 64) return NaN;
  return Array.from({ length: exponent }).reduce<number>((product) => product * base, 1);
}
