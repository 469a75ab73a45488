/**
 * Exponential backoff for programs. A program retries at its normal rate a fixed number of times,
 * and then waits longer after each failure.
 */
import type { Micros } from '../../../../sim-core/base/time.ts';
import type { TimerRange } from '../../../../sim-core/kernel/parts/part.ts';

/** The backoff fields of a program's context. */
export type BackoffState = {
  /** Number of failed attempts. The default is 0. */
  readonly vain?: number;
};

const ATTEMPTS_BEFORE_BACKOFF = 20;
const MAX_DOUBLINGS = 4;

export function countFailure({ vain = 0 }: BackoffState): BackoffState {
  return { vain: vain + 1 };
}

export function shouldBackOff({ vain = 0 }: BackoffState): boolean {
  return vain >= ATTEMPTS_BEFORE_BACKOFF;
}

/** @param base the initial maximum delay, which grows to 16 times as long */
export function backoffTimer(base: Micros): TimerRange {
  return ({ vain }) => {
    const doublings = Math.min(
      Math.max(0, Number(vain ?? 0) - ATTEMPTS_BEFORE_BACKOFF),
      MAX_DOUBLINGS,
    );
    return { low: 0, high: base * (1 << doublings) };
  };
}
