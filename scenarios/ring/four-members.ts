/**
 * What the ring lessons have in common: a Master, and A, B, C and D with their places on a clock. D
 * joins the other three, or leaves them.
 */
import { ms } from '../../sim-core/base/time.ts';
import type { Pattern } from '../../sim-core/kernel/pattern.ts';
import type { Network } from '../../sim-core/network/rules.ts';
import {
  MASTER,
  ring,
  TWELVE_HOURS,
  type RingOptions,
} from '../../sim-core/protocols/ring/index.ts';
import type { Smallest } from '../../sim-core/run/scenario.ts';
import { within } from '../vocabulary.ts';

export const THREE = ['A', 'B', 'C'];
export const FOUR = [...THREE, 'D'];

/** The Master sends A its SYNC of this phase. */
export function syncToA(phase: 1 | 2 | 3): Pattern {
  return { kind: 'send', node: MASTER, peer: 'A', type: 'SYNC', data: { phase } };
}

/** Ready from the start. */
export const JOBS = 24;

/** D joins. Jobs take B longest, and A and D least. */
export const D_JOINS: Omit<RingOptions, 'resize'> = {
  clock: TWELVE_HOURS,
  jobs: JOBS,
  members: THREE,
  to: FOUR,
  work: { A: within(190, 210), B: within(290, 310), C: within(240, 260), D: within(190, 210) },
};

/**
 * Connections: each message takes 1 to 10 ms, and none is lost unless its connection breaks. Then
 * it is set up again at once.
 */
export const CONNECTIONS: Network = {
  links: 'ordered',
  rules: [
    { type: 'latency', latency: { shape: 'uniform', ...within(1, 10) } },
    { type: 'connection', connect: within(1, 5), patience: ms(3_600_000) },
  ],
};

/** For a smallest configuration: D joins A, and there are two jobs. */
export const D_JOINS_A: RingOptions = {
  clock: TWELVE_HOURS,
  jobs: 2,
  members: ['A'],
  to: ['A', 'D'],
  resize: within(0, 0),
  work: { A: within(0, 0), D: within(0, 0) },
};

/** For `endless`: the repaired ring suspects no member, and waits for its record. */
export const NO_SUSPICION = ['master/check', 'member/lease', 'client/patience'];

/** For a smallest configuration: the Master cannot reach D, drops it, and gives its job to A. */
export function dropsD(
  repairs: RingOptions['repairs'],
): Pick<Smallest, 'nodes' | 'script' | 'endless' | 'budgets'> {
  return {
    nodes: ring({
      ...D_JOINS_A,
      members: ['A', 'D'],
      repairs: { ...repairs, checks: 2, lease: null },
    }),
    script: [],
    endless: [`${MASTER}>D`, 'master/resize', 'master/again', 'client/patience'],
    budgets: { timeouts: { 'master/check': 2 } },
  };
}
