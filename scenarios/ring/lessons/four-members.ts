/**
 * Shared setup of the ring lessons: a Master and members A, B, C and D at positions on a clock
 * face. D joins or leaves the other three.
 */
import { ms } from '../../../sim-core/base/time.ts';
import type { Pattern } from '../../../sim-core/kernel/events/pattern.ts';
import type { Network } from '../../../sim-core/network/rules.ts';
import { MASTER, ring, TWELVE_HOURS, type RingOptions } from '../protocol/index.ts';
import type { MinimalModel } from '../../../sim-core/lesson/scenario.ts';
import { within } from '../../shared/vocabulary.ts';

export const THREE = ['A', 'B', 'C'];
export const FOUR = [...THREE, 'D'];

/** Matches the Master's SYNC to A in the given phase. */
export function syncToA(phase: 1 | 2 | 3): Pattern {
  return { kind: 'send', node: MASTER, peer: 'A', type: 'SYNC', data: { phase } };
}

/** Number of jobs that exist at the start. */
export const JOBS = 24;

/** D joins. B is the slowest member, and A and D are the fastest. */
export const D_JOINS: Omit<RingOptions, 'resize'> = {
  clock: TWELVE_HOURS,
  jobs: JOBS,
  members: THREE,
  to: FOUR,
  work: { A: within(190, 210), B: within(290, 310), C: within(240, 260), D: within(190, 210) },
};

/**
 * Ordered connections with a latency of 1 to 10 ms. A message is lost only if its connection
 * breaks, and a broken connection reconnects immediately.
 */
export const CONNECTIONS: Network = {
  links: 'ordered',
  rules: [
    { type: 'latency', latency: { shape: 'uniform', ...within(1, 10) } },
    { type: 'connection', connect: within(1, 5), patience: ms(3_600_000) },
  ],
};

/** Minimal model: D joins A, with two jobs. */
export const D_JOINS_A: RingOptions = {
  clock: TWELVE_HOURS,
  jobs: 2,
  members: ['A'],
  to: ['A', 'D'],
  resize: within(0, 0),
  work: { A: within(0, 0), D: within(0, 0) },
};

/**
 * Timers to disable, so that the repaired ring never suspects a member and its requests to the
 * record never time out.
 */
export const NO_SUSPICION = ['master/check', 'member/lease', 'client/patience'];

/** Minimal model: the Master cannot reach D, drops it, and reassigns its job to A. */
export function dropsD(
  repairs: RingOptions['repairs'],
): Pick<MinimalModel, 'nodes' | 'script' | 'disabled' | 'budgets'> {
  return {
    nodes: ring({
      ...D_JOINS_A,
      members: ['A', 'D'],
      repairs: { ...repairs, checks: 2, lease: null },
    }),
    script: [],
    disabled: [`${MASTER}>D`, 'master/resize', 'master/again', 'client/patience'],
    budgets: { timeouts: { 'master/check': 2 } },
  };
}
