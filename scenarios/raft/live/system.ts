/** A live Raft cluster that replicates one register, with two clients and a spare server. */
import { assert } from '../../../sim-core/base/assert.ts';
import { ms } from '../../../sim-core/base/time.ts';
import type { Claim } from '../../../sim-core/checkers/claims/claim.ts';
import { linearizable } from '../../../sim-core/checkers/linearizability/linearizable.ts';
import { toAnyModel } from '../../../sim-core/checkers/models/all.ts';
import { register as registerModel } from '../../../sim-core/checkers/models/register.ts';
import type { Payload } from '../../../sim-core/kernel/parts/effects.ts';
import { defineNode, type Part } from '../../../sim-core/kernel/parts/part.ts';
import type { FaultModel } from '../../../sim-core/lesson/fault-model.ts';
import type { LiveFeature } from '../../../sim-core/lesson/live.ts';
import { consoleProgram } from '../../shared/program/console.ts';
import { safety } from '../protocol/claims/claims.ts';
import { appliedTwice } from '../protocol/claims/client-claims.ts';
import { raftLibrary, raftServer, register } from '../protocol/index.ts';
import type { RaftOptions } from '../protocol/index.ts';
import type { Guide } from '../../../sim-core/trace/guide.ts';
import { datagrams, DEFAULT_TIMES, serverNames } from '../lessons/cluster.ts';
import { hasUndisturbedMajority } from '../evidence.ts';
import { FAMILY } from '../family-info.ts';
import { KEEPS_ITS_DISK, MAJORITY, UNIQUE_NUMBERS } from '../fault-model.ts';
import { LABELS } from '../lessons/labels.ts';
import type { Cluster } from '../../../sim-core/lesson/scenario.ts';
import { MAX_TEXT_LENGTH } from '../../../sim-core/spec/typed-text.ts';
import { prose, within } from '../../shared/vocabulary.ts';
import { LINEARIZABLE } from './captions/clients.ts';
import { RaftNarrator } from './captions/narrator.ts';
import { EVERY_COMMAND_ENDS, everyCommandEnds } from '../../shared/live/commands-end.ts';
import { MESSAGE_LABELS } from './labels.ts';
import { CLIENTS, readRaft, refuseChange } from './captions/members.ts';
import type { LiveSystem, SystemBug } from '../../shared/live/system.ts';
import { SUGGESTIONS } from './suggestions.ts';

const PAPER = 'Ongaro and Ousterhout, Raft (extended version, 2014)';

const BUGS: readonly SystemBug[] = [
  {
    id: 'early-ack',
    title: 'commit without a majority',
    about: 'A leader commits an entry as soon as it has stored the entry itself.',
    lesson: 'raft/replication',
    violates: ['leader-completeness', 'state-machine-safety', LINEARIZABLE],
  },
  {
    id: 'local-reads',
    title: 'local reads',
    about: 'A leader answers a read without checking that it is still the leader.',
    lesson: 'raft/stale-read',
    violates: [LINEARIZABLE],
  },
  {
    id: 'no-sessions',
    title: 'no client sessions',
    about: 'The servers execute a retried write again.',
    lesson: 'raft/duplicate-command',
    violates: ['applied-twice', LINEARIZABLE],
  },
  {
    id: 'unsaved-votes',
    title: 'votes not saved',
    about: 'A server votes without writing its vote to disk, so a restart lets it vote again.',
    lesson: 'raft/forgotten-vote',
    violates: ['election-safety', 'log-matching', 'leader-completeness', 'state-machine-safety'],
  },
];

const SNAPSHOT_AFTER = 4;

const FEATURES: readonly LiveFeature[] = [
  {
    id: 'prevote',
    title: 'PreVote',
    about: 'A server starts an election only if it could win.',
    lesson: 'raft/disruptive-server',
  },
  {
    id: 'snapshots',
    title: 'Snapshots',
    about: `A server compacts its log every ${SNAPSHOT_AFTER} applied entries.`,
    lesson: 'raft/snapshot',
  },
];

const GUIDE: Guide = {
  ...FAMILY.guide,
  words: {
    ...FAMILY.guide?.words,
    timers: {
      electionTimeout: 'election timer',
      leaderTimeout: 'recent-leader timer',
      patience: 'retry timer',
      roundTimeout: 'catch-up timer',
    },
  },
  labels: {
    ...LABELS,
    messages: MESSAGE_LABELS,
    operations: {
      ...LABELS.operations,
      AddServer: ['{outcome=ok}add {newServer}: ok', '{outcome=pending}add {newServer}'],
      RemoveServer: ['{outcome=ok}remove {oldServer}: ok', '{outcome=pending}remove {oldServer}'],
    },
  },
  claims: {
    ...FAMILY.guide?.claims,
    'election-safety': 'each term has at most one leader',
    'state-machine-safety': 'all servers apply the same entries',
    [LINEARIZABLE]: 'the register is linearizable',
    [EVERY_COMMAND_ENDS]: 'every command is answered',
  },
};

const FAULT_MODEL: FaultModel = {
  assumptions: [
    KEEPS_ITS_DISK,
    { ...UNIQUE_NUMBERS, claims: [LINEARIZABLE, EVERY_COMMAND_ENDS] },
    MAJORITY,
  ],
  isAvailable: hasUndisturbedMajority,
  mainClaims: [LINEARIZABLE],
};

export const raft: LiveSystem = {
  id: 'raft',
  title: 'Raft',
  about: prose`The servers replicate the register x with Raft, and the clients A and B read and
    write it. The last server is a spare, which you can add to the cluster. A cluster that starts
    from given logs has no spare, and only takes writes.`,
  source: { document: PAPER, where: 'Figure 2' },
  family: FAMILY,
  guide: GUIDE,
  faultModel: FAULT_MODEL,
  seed: 1,
  size: { of: 'servers', least: 3, usual: 5, most: 7 },
  folds: { messages: { AppendEntries: 'heartbeats' } },
  pace: ms(50),
  starts: ms(800),
  settles: ms(1500),
  bugs: BUGS,
  features: FEATURES,
  suggestions: SUGGESTIONS,
  read: readRaft,
  refuse: refuseChange,
  texts: [
    { name: 'logs', title: 'Logs at the start', unit: 'text', most: MAX_TEXT_LENGTH, usual: '' },
  ],
  narrate: (bugs, size, features) => new RaftNarrator([...bugs, ...features], size),
  build(bugs, size, features, texts) {
    assert(!texts?.['logs'], 'a start from given logs uses `from-logs.ts`');
    return buildCluster(bugs, size, features);
  },
};

/** @param disks the servers of a cluster that starts from given logs */
export function buildCluster(
  bugs: readonly string[],
  size: number,
  features: readonly string[],
  disks?: ReadonlyMap<string, RaftOptions['disk']>,
): Omit<Cluster, 'script'> {
  const servers = disks ? [...disks.keys()] : serverNames(size + 1);
  const options: RaftOptions = {
    ...DEFAULT_TIMES,
    servers,
    members: disks ? servers : serverNames(size),
    machine: register(),
    // Without a limit, the heartbeats to a server that is down would grow with the log.
    maxEntries: 16,
    changes: 'repaired',
    dismissesOutsiders: true,
    acknowledgeAfter: bugs.includes('early-ack') ? 'one' : 'majority',
    reads: bugs.includes('local-reads') ? 'local' : 'readIndex',
    sessions: !bugs.includes('no-sessions'),
    persistsVotes: !bugs.includes('unsaved-votes'),
    ...(features.includes('prevote') && { preVote: 'full' }),
    ...(features.includes('snapshots') && { snapshotAfter: SNAPSHOT_AFTER }),
  };
  const parts = [
    createProgram(servers, !disks),
    raftLibrary({ servers, patience: ms(110), key: 'x', isInteractive: true }),
  ];
  const nodes = servers.map((name) => {
    const disk = disks?.get(name);
    return raftServer(name, disk ? { ...options, appendsNoOp: false, disk } : options);
  });
  return {
    nodes: [...CLIENTS.map((name) => defineNode(name, 'clients', parts)), ...nodes],
    network: datagrams([], within(20, 26)),
    claims: [
      ...safety(),
      registerIsLinearizable(),
      appliedTwice(),
      everyCommandEnds('Every command gets an answer, unless its client crashes.', PAPER),
    ],
  };
}

function createProgram(servers: readonly string[], hasNoOps: boolean): Part {
  const submit = (command: Payload) => ({ part: 'client', type: 'command', payload: { command } });
  const server = (fromEnd: number) => {
    return { name: 'server', choices: servers, example: `S${servers.length - fromEnd}` };
  };
  const write = {
    about: 'Writes the register, which is named x',
    args: [{ name: 'value', example: '#' }],
    isAsync: true,
    call: (value: string) => submit({ op: 'write', value }),
  } as const;
  if (!hasNoOps) return consoleProgram({ write });
  return consoleProgram({
    write,
    read: {
      about: 'Reads the register x',
      args: [],
      isAsync: true,
      call: () => submit({ op: 'read' }),
    },
    add: {
      about: 'Adds a server to the cluster',
      args: [server(0)],
      isAsync: true,
      call: (newServer) => submit({ op: 'AddServer', newServer }),
    },
    remove: {
      about: 'Removes a server from the cluster',
      args: [server(1)],
      isAsync: true,
      call: (oldServer) => submit({ op: 'RemoveServer', oldServer }),
    },
  });
}

/** A change of the members is an operation too, but not one of the register. */
function registerIsLinearizable(): Claim {
  const sentence = 'Some sequential order of all reads and writes explains every reply.';
  const source = `${PAPER}, section 8`;
  const info = { name: LINEARIZABLE, kind: 'always', sentence, source } as const;
  const claim = linearizable(info, toAnyModel(registerModel));
  return {
    ...claim,
    memory: { eventKinds: ['begin', 'end'] },
    monitor() {
      const monitor = claim.monitor();
      return {
        ...monitor,
        see(event) {
          if (event.kind !== 'begin' || event.type in registerModel.operations) monitor.see(event);
        },
      };
    },
  };
}
