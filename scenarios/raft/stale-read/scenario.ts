/**
 * Stale read scenario. S1 has the shortest timeout and becomes leader. A partition leaves it with
 * client A, which reads, and the other two servers with client B, which writes. The variants differ
 * in what S1 checks before it serves a read. The lease variants add a stopped clock, a leadership
 * transfer or a server restart.
 */
import { ms, type Micros } from '../../../sim-core/base/time.ts';
import type { Pattern } from '../../../sim-core/kernel/pattern.ts';
import { at, when, type ScriptedFault } from '../../../sim-core/kernel/script.ts';
import {
  clockDrift,
  crash,
  heal,
  partition,
  pause,
  restart,
  resume,
  STANDING_STILL,
  type Fault,
} from '../../../sim-core/network/faults.ts';
import { safety } from '../../../sim-core/protocols/raft/claims/claims.ts';
import { aCommandCommits } from '../../../sim-core/protocols/raft/claims/commit-claims.ts';
import {
  raftClient,
  raftServer,
  register,
  type RaftOptions,
} from '../../../sim-core/protocols/raft/index.ts';
import { readOlderThanAcknowledged } from '../../../sim-core/protocols/raft/claims/read-claims.ts';
import type { Built, Parameters, Scenario, Smallest } from '../../../sim-core/run/scenario.ts';
import { claimsOf, lookUp, within } from '../../vocabulary.ts';
import { datagrams, FOR_EVER, serversNamed, USUAL_TIMES, writes } from '../cluster.ts';
import { IN_A_ROW, readsOnce, smallCluster, writesOnce } from '../small-cluster.ts';
import { lesson } from './lesson.ts';
import { question } from './question.ts';

type Way = Pick<
  RaftOptions,
  'reads' | 'stepsDownWithoutQuorum' | 'refusesVotesWhileLed' | 'transfers'
>;

const WAYS: Readonly<Record<string, Way>> = {
  local: { reads: 'local' },
  'read-index': { reads: 'readIndex' },
  'check-quorum': { reads: 'local', stepsDownWithoutQuorum: true, refusesVotesWhileLed: true },
  'lease-clock-stops': { reads: 'lease' },
  'lease-handed-over': { reads: 'lease', transfers: true },
  'lease-restart': { reads: 'lease' },
};

const WALL = ms(460);

export const scenario: Scenario = {
  lesson,
  question,
  build,
  smallest,
  whyNoSmallest:
    'This claim depends on elapsed time: a lease must expire before another server can be elected.',
};

function build(variant: string, parameters: Parameters): Built {
  const way = lookUp(WAYS, variant);
  const servers = serversNamed(3);
  const options = { ...USUAL_TIMES, servers, machine: register(), ...way };
  const first = { ...options, electionTimeout: within(140, 140) };
  const stands = ms(parameters['wall'] ?? 450);
  const reads = { commands: [READ, READ, READ], queries: true, think: within(320, 360) };
  const b = { commands: writes(['1', '2']), think: within(285, 295) };
  const handOver = [{ op: 'TransferLeadership', target: 'S2' }];
  const operator = { commands: handOver, think: within(580, 590), patience: FOR_EVER };
  return {
    nodes: [
      ...(way.transfers ? [raftClient('operator', { ...operator, servers: ['S1'] })] : []),
      raftClient('A', { ...reads, servers, patience: ms(250), key: 'x' }),
      ...servers.map((name) => raftServer(name, name === 'S1' ? first : options)),
      raftClient('B', { ...b, servers, patience: ms(30), key: 'x' }),
    ],
    network: datagrams(),
    script: scriptOf(variant, stands, ms(parameters['pause'] ?? 300)),
    claims: claimsOf(lesson, variant, [
      readOlderThanAcknowledged(),
      aCommandCommits(),
      ...safety(),
    ]),
    ends: WALL + stands + ms(800),
  };
}

/**
 * Minimal model. A reads at the old leader, B writes at the new one, and neither follows a leader
 * hint. Leases never expire here, so lease reads are not checked.
 */
function smallest(variant: string): Smallest {
  return smallCluster(build(variant, {}), {
    ...IN_A_ROW,
    clients: [readsOnce('A', 'S1'), writesOnce('B', 'S2')],
    timeouts: { 'raft/leaderTimeout': 1 },
    disabled: [...IN_A_ROW.disabled, 'A>S2', 'B>S1'],
    but: WAYS[variant]?.reads === 'lease' ? ['read-older-than-acknowledged'] : [],
  });
}

const READ = { op: 'read' };

function scriptOf(variant: string, stands: Micros, lasts: Micros): readonly ScriptedFault[] {
  const falls = (nth: number) => when({ kind: 'partition', nth }, heal(), { after: stands });
  switch (variant) {
    case 'lease-handed-over':
      // The partition keeps S1 from learning that the transfer succeeded.
      return [when({ kind: 'deliver', type: 'TimeoutNow' }, wall('operator')), falls(1)];
    case 'lease-restart':
      return [at(WALL, BETWEEN), ...forgets('S3'), falls(2)];
    case 'lease-clock-stops':
      return [at(WALL, wall()), ...standsStill('S1', lasts), falls(1)];
    default:
      return [at(WALL, wall()), falls(1)];
  }
}

function wall(...others: readonly string[]) {
  return partition(['A', 'S1', ...others], ['B', 'S2', 'S3']);
}

/** A partition in which S3 still reaches both sides. */
const BETWEEN: Fault = {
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
function standsStill(node: string, lasts: Micros): readonly ScriptedFault[] {
  return [
    at(WALL, pause(node)),
    at(WALL, clockDrift(node, STANDING_STILL)),
    at(WALL + lasts, clockDrift(node, 0)),
    at(WALL + lasts, resume(node)),
  ];
}

/**
 * Crashes the node while a request for its vote is in flight, and restarts it before the request
 * arrives.
 */
function forgets(node: string): readonly ScriptedFault[] {
  const asked: Pattern = {
    kind: 'send',
    node: 'S2',
    peer: node,
    type: 'RequestVote',
    after: { kind: 'partition' },
  };
  return [
    when(asked, wall()),
    when(asked, crash(node)),
    when(asked, restart(node), { after: 500 }),
  ];
}
