/**
 * The run of Figure 8 in the paper. The servers are ordinary. Their timeouts decide who campaigns,
 * and partitions and crashes decide how far each entry gets. No seed changes the order of these:
 *
 *      ms    leader    what happens
 *     200    S1, 2     (a) entry 2 reaches S2, and S1 crashes
 *     430    S5, 3     (b) S5 accepts another entry 2, and crashes
 *     840    S1, 4     (c) entry 2 has reached S3, and S1 accepts entry 3
 *    1420    S5, 5     (d) S1 has crashed, and S5 has overwritten entry 2 everywhere
 *     860    S1, 4     (e) instead, entry 3 reaches S2 and S3 before S1 crashes
 *
 * A server that restarts has missed a term, so it loses one election before it wins the next.
 */
import { ms } from '../../../../sim-core/base/time.ts';
import type { Pattern } from '../../../../sim-core/kernel/events/pattern.ts';
import { when, type ScriptedFault } from '../../../../sim-core/kernel/schedule/script.ts';
import type { Cluster } from '../../../../sim-core/lesson/scenario.ts';
import { crash, heal, partition, restart } from '../../../../sim-core/network/faults.ts';
import { raftClient, raftServer, register, type RaftOptions } from '../../protocol/index.ts';
import { within } from '../../../shared/vocabulary.ts';
import { datagrams, serverNames, writes } from '../cluster.ts';
import { matchAppend, matchElection } from './paper-story.ts';

const SERVERS = serverNames(5);
const LANES = ['A', ...SERVERS, 'B'];

const TIMEOUTS: Readonly<Record<string, RaftOptions['electionTimeout']>> = {
  S1: within(150, 150),
  S5: within(200, 200),
};
/** Too long for S2, S3 or S4 to campaign before the run ends. */
const LONG_TIMEOUT = within(800, 1000);

/** A leader lasts for one round trip after it accepts an entry, and sends no further heartbeat. */
const CRASH = { after: ms(30) } as const;

/** @param ending the panel that follows (c) */
export function buildPaperCluster(
  rules: Pick<RaftOptions, 'commitsOldTerms' | 'appendsNoOp'>,
  ending: 'd' | 'e',
): Omit<Cluster, 'claims'> {
  const disk = { currentTerm: 1, log: [{ term: 1, command: null, isGiven: true }] } as const;
  const options = { servers: SERVERS, machine: register(), heartbeat: ms(100), disk, ...rules };
  // A client's second write follows its first by its patience plus its think time.
  const a = { commands: writes(['a', 'c']), think: within(190, 190), patience: ms(450) };
  const b = { commands: writes(['b', 'd']), think: within(420, 420), patience: ms(610) };
  return {
    nodes: [
      raftClient('A', { ...a, servers: ['S1'], attempts: 1 }),
      ...SERVERS.map((name) =>
        raftServer(name, { ...options, electionTimeout: TIMEOUTS[name] ?? LONG_TIMEOUT }),
      ),
      raftClient('B', { ...b, servers: ['S5'], attempts: 1 }),
    ],
    network: datagrams([], within(8, 10)),
    script: listFaults(ending),
    ends: ms(ending === 'd' ? 1550 : 1400),
  };
}

function listFaults(ending: 'd' | 'e'): readonly ScriptedFault[] {
  const first = matchAppend('S1', 2, 2);
  const rival = matchAppend('S5', 2, 3);
  const own = matchAppend('S1', 3, 4);
  return [
    splitBelow('S2', first),
    when(first, crash('S1'), CRASH),
    splitBelow('S4', rival),
    when(rival, crash('S5'), CRASH),
    when({ kind: 'crash', after: rival }, restart('S1')),
    splitBelow('S3', matchElection('S1', 4)),
    ...(ending === 'd' ? [splitBelow('S1', own)] : []),
    when(own, crash('S1'), CRASH),
    when({ kind: 'crash', after: own }, restart('S5')),
    when(matchElection('S5', 5), restart('S1'), { after: ms(50) }),
    when({ kind: 'crash' }, heal(), { times: 3 }),
  ];
}

/** Separates a server and the lanes above it from the lanes below it. */
function splitBelow(server: string, trigger: Pattern): ScriptedFault {
  const gap = LANES.indexOf(server) + 1;
  return when(trigger, partition(LANES.slice(0, gap), LANES.slice(gap)));
}
