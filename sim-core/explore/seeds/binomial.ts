/**
 * Exact two-sided binomial test. It only adds, multiplies and divides, so every JavaScript engine
 * gives the same answer. Its cost is linear in the number of runs.
 */

/** The null hypothesis: the true rate is within `margin` of `rate`. */
export interface RateHypothesis {
  readonly rate: number;
  readonly margin: number;
  /** The highest acceptable probability of a false alarm, on each side. */
  readonly significance: number;
}

/** Returns the side on which the count contradicts the hypothesis, or null if it does not. */
export function testRate(
  { rate, margin, significance }: RateHypothesis,
  count: number,
  runs: number,
): 'low' | 'high' | null {
  if (computeUpperTail(count, runs, rate + margin) < significance) return 'high';
  return computeUpperTail(runs - count, runs, 1 - rate + margin) < significance ? 'low' : null;
}

/**
 * Returns the probability of at least `count` successes. The terms are relative to the largest
 * one, at the mode, so that only negligible terms underflow.
 */
export function computeUpperTail(count: number, runs: number, rate: number): number {
  if (rate >= 1) return 1;
  const odds = rate / (1 - rate);
  const mode = Math.floor((runs + 1) * rate);
  let tail = 0;
  let total = 0;
  const add = (successes: number, term: number): void => {
    total += term;
    if (successes >= count) tail += term;
  };
  add(mode, 1);
  for (let k = mode, term = 1; k < runs; k++) add(k + 1, (term *= (odds * (runs - k)) / (k + 1)));
  for (let k = mode, term = 1; k > 0; k--) add(k - 1, (term *= k / (odds * (runs - k + 1))));
  return tail / total;
}
