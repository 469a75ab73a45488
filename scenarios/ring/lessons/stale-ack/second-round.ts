/**
 * The variant `two-rounds`: D joins and leaves again, and a reply from round 1 arrives in round 2.
 * Replies have no serial numbers here, so only the epoch shows that the reply is stale.
 */
import { ms } from '../../../../sim-core/base/time.ts';
import type { Pattern } from '../../../../sim-core/kernel/events/pattern.ts';
import { when, type ScriptedFault } from '../../../../sim-core/kernel/schedule/script.ts';
import type { Network, Rule } from '../../../../sim-core/network/rules.ts';
import { MASTER, ring, TWELVE_HOURS, type RingOptions } from '../../protocol/index.ts';
import type { Cluster, MinimalModel } from '../../../../sim-core/lesson/scenario.ts';
import { minimalModel, within } from '../../../shared/vocabulary.ts';
import { D_JOINS, D_JOINS_A, NO_SUSPICION, syncToA } from '../four-members.ts';

/** Enough jobs to keep A working until its old reply arrives. */
export const SECOND_ROUND_JOBS = 48;

const DATAGRAMS: Network = {
  links: 'unordered',
  rules: [{ type: 'latency', latency: { shape: 'uniform', ...within(1, 10) } }],
};

const SLOW_REPLY: Rule = {
  type: 'latency',
  latency: { shape: 'fixed', micros: ms(1300) },
  from: 'A',
  to: MASTER,
};

const FIRST_REPLY: Pattern = { kind: 'send', node: 'A', type: 'SYNC', data: { phase: 1 } };
const SECOND_ROUND: Pattern = { kind: 'step', node: MASTER, enters: 'stopping', nth: 2 };
const TO_A = { from: MASTER, to: 'A' } as const;

const SCRIPT: readonly ScriptedFault[] = [
  // A's first reply is slow. The Master resends its request, so round 1 ends without that reply.
  when(syncToA(1), { type: 'weather', rules: [SLOW_REPLY] }),
  when(FIRST_REPLY, { type: 'weather', rules: [] }),
  // SYNC 1 of round 2 is slow, so A has not stopped when its old reply arrives.
  when(SECOND_ROUND, { type: 'clog', ...TO_A }),
  when({ kind: 'clog' }, { type: 'unclog', ...TO_A }, { after: ms(1000) }),
];

export function secondRound(): Pick<Cluster, 'nodes' | 'network' | 'script'> {
  const nodes = ring(
    resizeTwice({ ...D_JOINS, jobs: SECOND_ROUND_JOBS, resize: within(300, 700) }),
  );
  return { nodes, network: DATAGRAMS, script: SCRIPT };
}

/**
 * Minimal model: the Master resends one SYNC, and messages between the Master and A arrive in any
 * order.
 */
export function minimalSecondRound(cluster: Cluster): MinimalModel {
  // After D has joined, job 1 belongs to D and job 2 to A, so A can be working in round 2.
  const clock = { ...TWELVE_HOURS, places: { A: 12, D: 6 } };
  return minimalModel(cluster, {
    nodes: ring(resizeTwice({ ...D_JOINS_A, clock })),
    script: [],
    disabled: NO_SUSPICION,
    budgets: { timeouts: { 'master/again': 1 } },
    eager: [
      'Master>Record',
      'Record>Master',
      'A>Record',
      'Record>A',
      'D>Record',
      'Record>D',
      'Master>D',
      'D>Master',
    ],
    keepsEager: true,
  });
}

function resizeTwice(options: RingOptions): RingOptions {
  const secondResize = { to: options.members, after: ms(50) };
  // The Master tolerates two seconds of silence, so it does not drop A.
  return { ...options, repairs: { serialNumbers: false, lease: null, checks: 11, secondResize } };
}
