/**
 * Stale read scenario. S1 has the shortest timeout and becomes leader. A partition leaves it with
 * client A, which reads, and the other two servers with client B, which writes. The variants differ
 * in what S1 checks before it serves a read. The lease variants add a stopped clock, a leadership
 * transfer or a server restart.
 */
import { ms, type Micros } from '../../../../sim-core/base/time.ts';
import type { Pattern } from '../../../../sim-core/kernel/events/pattern.ts';
import { at, when, type ScriptedFault } from '../../../../sim-core/kernel/schedule/script.ts';
import {
  clockDrift,
  crash,
  heal,
  partition,
  pause,
  restart,
  resume,
  FROZEN_CLOCK_PPM,
  type Fault,
} from '../../../../sim-core/network/faults.ts';
import { safety } from '../../protocol/claims/claims.ts';
import { aCommandCommits } from '../../protocol/claims/commit-claims.ts';
import { raftClient, raftServer, register, type RaftOptions } from '../../protocol/index.ts';
import { readOlderThanAcknowledged } from '../../protocol/claims/read-claims.ts';
import type {
  Cluster,
  Parameters,
  Scenario,
  MinimalModel,
} from '../../../../sim-core/lesson/scenario.ts';
import { selectClaims, lookUp, within } from '../../../shared/vocabulary.ts';
import { datagrams, FOREVER, serverNames, DEFAULT_TIMES, writes } from '../cluster.ts';
import { CHAIN, readsOnce, smallCluster, writesOnce } from '../minimal-model.ts';
import { lesson } from './lesson.ts';
import { question } from './question.ts';

type VariantConfig = Pick<
  RaftOptions,
  'reads' | 'stepsDownWithoutQuorum' | 'refusesVotesWhileLed' | 'transfers'
>;

const VARIANTS: Readonly<Record<string, VariantConfig>> = {
  local: { reads: 'local' },
  'read-index': { reads: 'readIndex' },
  'check-quorum': { reads: 'local', stepsDownWithoutQuorum: true, refusesVotesWhileLed: true },
  'lease-clock-stops': { reads: 'lease' },
  'lease-handed-over': { reads: 'lease', transfers: true },
  'lease-restart': { reads: 'lease' },
};

const PARTITION_AT = ms(460);

export const scenario: Scenario = {
  lesson,
  question,
  build,
  minimalModel: buildMinimalModel,
  whyNoModel:
    'This claim depends on elapsed time: a lease must expire before another server can be elected.',
};

function build(variant: string, parameters: Parameters): Cluster {
  const config = lookUp(VARIANTS, variant);
  const servers = serverNames(3);
  const options = { ...DEFAULT_TIMES, servers, machine: register(), ...config };
  const s1Options = { ...options, electionTimeout: within(140, 140) };
  const duration = ms(parameters['wall'] ?? 450);
  const reads = { commands: [READ, READ, READ], queries: true, think: within(320, 360) };
  const b = { commands: writes(['1', '2']), think: within(285, 295) };
  const handOver = [{ op: 'TransferLeadership', target: 'S2' }];
  const operator = { commands: handOver, think: within(580, 590), patience: FOREVER };
  return {
    nodes: [
      ...(config.transfers ? [raftClient('operator', { ...operator, servers: ['S1'] })] : []),
      raftClient('A', { ...reads, servers, patience: ms(250), key: 'x' }),
      ...servers.map((name) => raftServer(name, name === 'S1' ? s1Options : options)),
      raftClient('B', { ...b, servers, patience: ms(30), key: 'x' }),
    ],
    network: datagrams(),
    script: createScript(variant, duration, ms(parameters['pause'] ?? 300)),
    claims: selectClaims(lesson, variant, [
      readOlderThanAcknowledged(),
      aCommandCommits(),
      ...safety(),
    ]),
    ends: PARTITION_AT + duration + ms(800),
  };
}

/**
 * Minimal model. A reads at the old leader, B writes at the new one, and neither follows a leader
 * hint. Leases never expire here, so lease reads are not checked.
 */
function buildMinimalModel(variant: string): MinimalModel {
  return smallCluster(build(variant, {}), {
    ...CHAIN,
    clients: [readsOnce('A', 'S1'), writesOnce('B', 'S2')],
    timeouts: { 'raft/leaderTimeout': 1 },
    disabled: [...CHAIN.disabled, 'A>S2', 'B>S1'],
    but: VARIANTS[variant]?.reads === 'lease' ? ['read-older-than-acknowledged'] : [],
  });
}

const READ = { op: 'read' };

function createScript(
  variant: string,
  duration: Micros,
  pauseTime: Micros,
): readonly ScriptedFault[] {
  const heals = (nth: number) => when({ kind: 'partition', nth }, heal(), { after: duration });
  switch (variant) {
    case 'lease-handed-over':
      // The partition keeps S1 from learning that the transfer succeeded.
      return [when({ kind: 'deliver', type: 'TimeoutNow' }, splitCluster('operator')), heals(1)];
    case 'lease-restart':
      return [at(PARTITION_AT, BRIDGE), ...restartBeforeVote('S3'), heals(2)];
    case 'lease-clock-stops':
      return [at(PARTITION_AT, splitCluster()), ...pauseWithClock('S1', pauseTime), heals(1)];
    default:
      return [at(PARTITION_AT, splitCluster()), heals(1)];
  }
}

function splitCluster(...others: readonly string[]) {
  return partition(['A', 'S1', ...others], ['B', 'S2', 'S3']);
}

/** A partition in which S3 still reaches both sides. */
const BRIDGE: Fault = {
  type: 'partition',
  wall: {
    type: 'bridge',
    node: 'S3',
    sides: [
      ['A', 'S1'],
      ['B', 'S2'],
    ],
  },
};

/** Simulates a virtual machine migration, which pauses the node and stops its clock. */
function pauseWithClock(node: string, pauseTime: Micros): readonly ScriptedFault[] {
  return [
    at(PARTITION_AT, pause(node)),
    at(PARTITION_AT, clockDrift(node, FROZEN_CLOCK_PPM)),
    at(PARTITION_AT + pauseTime, clockDrift(node, 0)),
    at(PARTITION_AT + pauseTime, resume(node)),
  ];
}

/**
 * Crashes the node while a request for its vote is in flight, and restarts it before the request
 * arrives.
 */
function restartBeforeVote(node: string): readonly ScriptedFault[] {
  const voteRequest: Pattern = {
    kind: 'send',
    node: 'S2',
    peer: node,
    type: 'RequestVote',
    after: { kind: 'partition' },
  };
  return [
    when(voteRequest, splitCluster()),
    when(voteRequest, crash(node)),
    when(voteRequest, restart(node), { after: 500 }),
  ];
}
