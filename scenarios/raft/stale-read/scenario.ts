/**
 * S1 leads: its timer is the shortest. A wall leaves it with client A, who reads, and the other two
 * with client B, who writes. The variants differ in what S1 asks of itself before it answers, and
 * leases are put to the test: by a clock that stands still, a leader that hands over, and a server
 * that restarts.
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
  whyNoSmallest: 'It rests on time: a lease has to end before another server can be elected.',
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
 * A reads at the old leader and B writes at the new one, and neither follows a hint. No lease ever
 * ends here, so of reads by lease nothing is asked.
 */
function smallest(variant: string): Smallest {
  return smallCluster(build(variant, {}), {
    ...IN_A_ROW,
    clients: [readsOnce('A', 'S1'), writesOnce('B', 'S2')],
    timeouts: { 'raft/leaderTimeout': 1 },
    endless: [...IN_A_ROW.endless, 'A>S2', 'B>S1'],
    but: WAYS[variant]?.reads === 'lease' ? ['read-older-than-acknowledged'] : [],
  });
}

const READ = { op: 'read' };

function scriptOf(variant: string, stands: Micros, lasts: Micros): readonly ScriptedFault[] {
  const falls = (nth: number) => when({ kind: 'partition', nth }, heal(), { after: stands });
  switch (variant) {
    case 'lease-handed-over':
      // S1 is not to hear that another server has taken its word.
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

/** S3 still reaches both sides. */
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

/** A virtual machine that is moved: its clock does not know how long that took. */
function standsStill(node: string, lasts: Micros): readonly ScriptedFault[] {
  return [
    at(WALL, pause(node)),
    at(WALL, clockDrift(node, STANDING_STILL)),
    at(WALL + lasts, clockDrift(node, 0)),
    at(WALL + lasts, resume(node)),
  ];
}

/** It dies while a request for its vote is on the way, and is back before that arrives. */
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
