/**
 * The hard plan, which a test with faults runs first unless it is given a seed. A numbered seed may
 * draw almost no fault, and repairs every fault while requests still make the nodes send.
 *
 *     requests   ================================
 *     faults        ---    ---    ----------------------
 *     recovery                                          ........................... final reads
 *
 * Requests follow the short faults, so they also test a workload that has no final reads.
 */
import type { Nemesis } from '../setup/options.ts';

/** The number of the hard plan. It is below every seed, and repeats the run like any of them. */
export const HARD_SEED = -1;

/** In seconds. A node's last repetitions after a request are lost in this time. */
export const TAIL_SECONDS = 5;
/** Retries pile up during a fault, at a cost that grows with the square of its length. */
const MAX_OVERLAP_SECONDS = 30;
const MAX_LONG_RECOVERY_SECONDS = 300;

/** In seconds. */
export interface Interval {
  readonly from: number;
  readonly until: number;
}

export function getLongFault(timeLimit: number): Interval {
  const overlap = Math.min(timeLimit / 2, MAX_OVERLAP_SECONDS);
  return { from: timeLimit - overlap, until: timeLimit + TAIL_SECONDS };
}

/** @param phase from 0 to 1. It staggers the nemeses, so that none always hides another. */
export function listShortFaults(timeLimit: number, interval: number, phase: number): Interval[] {
  const { from: end } = getLongFault(timeLimit);
  const length = Math.max(1, Math.round(end / (2 * interval)));
  return Array.from({ length }, (_, index) => {
    const start = index + 0.2 + 0.3 * phase;
    return { from: (start * end) / length, until: ((start + 0.4) * end) / length };
  });
}

/**
 * A node that doubles its delay next retries after as long as it has failed, plus its first delay.
 * It may have failed since the first fault, in any plan. This is also twice the long fault or more.
 */
export function getLongRecovery(timeLimit: number): number {
  return Math.min(MAX_LONG_RECOVERY_SECONDS, Math.ceil(timeLimit) + 2 * TAIL_SECONDS);
}

/** A single node has no network. */
export function listEffective(nemeses: readonly Nemesis[], nodeCount: number): Nemesis[] {
  return nemeses.filter((one) => nodeCount > 1 || ['kill', 'pause', 'clock'].includes(one));
}

/** Returns `seed 7` or `the hard plan`. */
export function nameSeed(seed: number): string {
  return seed === HARD_SEED ? 'the hard plan' : `seed ${seed}`;
}
