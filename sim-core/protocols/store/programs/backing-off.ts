/**
 * Exponential backoff for programs. A program retries at its normal rate a fixed number of times,
 * and then waits longer after each failure.
 */
import type { Micros } from '../../../base/time.ts';
import type { TimerRange } from '../../../kernel/part.ts';

/** The backoff fields of a program's context. */
export type Patience = {
  /** Number of failed attempts. The default is 0. */
  readonly vain?: number;
};

const PATIENT = 20;
const MOST_DOUBLED = 4;

export function inVain({ vain = 0 }: Patience): Patience {
  return { vain: vain + 1 };
}

export function shouldBackOff({ vain = 0 }: Patience): boolean {
  return vain >= PATIENT;
}

/** @param usual the initial maximum delay, which grows to 16 times as long */
export function backingOff(usual: Micros): TimerRange {
  return ({ vain }) => {
    const doubled = Math.min(Math.max(0, Number(vain ?? 0) - PATIENT), MOST_DOUBLED);
    return { low: 0, high: usual * (1 << doubled) };
  };
}
