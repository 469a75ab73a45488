/** Raft under random faults, with each group of extensions. Runs last for dozens of terms. */
import { ratio } from '../../../sim-core/base/random/integers.ts';
import type { Json } from '../../../sim-core/base/json.ts';
import type { NodeId } from '../../../sim-core/base/names.ts';
import { ms } from '../../../sim-core/base/time.ts';
import type { Claim, ClaimInfo } from '../../../sim-core/checkers/claims/claim.ts';
import { withEventFilter } from '../../../sim-core/checkers/claims/event-filter.ts';
import { linearizable } from '../../../sim-core/checkers/linearizability/linearizable.ts';
import { toAnyModel } from '../../../sim-core/checkers/models/all.ts';
import { counter as counterModel } from '../../../sim-core/checkers/models/counter.ts';
import type { NodeSpec } from '../../../sim-core/kernel/parts/part.ts';
import { when, type ScriptedFault } from '../../../sim-core/kernel/schedule/script.ts';
import type { MinimalModel } from '../../../sim-core/lesson/scenario.ts';
import { crash, heal, isolate, restart, THAT_NODE } from '../../../sim-core/network/faults.ts';
import { safety } from '../../raft/protocol/claims/claims.ts';
import { appliedTwice } from '../../raft/protocol/claims/client-claims.ts';
import {
  committedOnAQuorum,
  configurationsOverlap,
  leaseIsExclusive,
  termsIncrease,
} from '../../raft/protocol/claims/quorum-claims.ts';
import { serverInvariants } from '../../raft/protocol/claims/server-invariants.ts';
import { sameLogOtherState } from '../../raft/protocol/claims/state-claims.ts';
import { counter, raftClient, raftServer } from '../../raft/protocol/index.ts';
import type { ClientOptions, RaftOptions } from '../../raft/protocol/index.ts';
import { datagrams, DEFAULT_TIMES, serverNames } from '../../raft/lessons/cluster.ts';
import { within } from '../../shared/vocabulary.ts';
import type { Model } from '../define/model.ts';
import { COMBINATIONS, drawFeatures, type Features } from './raft-features.ts';
import { randomFaults } from './random-faults.ts';
import { defineWideModel, type WideVariant } from './wide-model.ts';

interface Setup extends Features {
  readonly servers?: number;
  /** The requests that an operator repeats. */
  readonly operator?: readonly Json[];
  /** By default, there are readers only if reads bypass the log. */
  readonly hasReaders?: boolean;
}

const THREE = serverNames(3);
const FIVE = serverNames(5);
const OPERATOR = 'Operator';

const ONE_AT_A_TIME: readonly Json[] = [
  { op: 'AddLearner', newServer: 'S4' },
  { op: 'AddServer', newServer: 'S5' },
  { op: 'RemoveServer', oldServer: 'S1' },
  { op: 'AddServer', newServer: 'S4' },
  { op: 'RemoveServer', oldServer: 'S2' },
  changeTo(['S1', 'S2', 'S3']),
  { op: 'AddServer', newServer: 'S1' },
  { op: 'RemoveServer', oldServer: 'S5' },
  { op: 'AddServer', newServer: 'S2' },
];

const JOINT: readonly Json[] = [
  changeTo(['S3', 'S4', 'S5']),
  changeTo(['S1', 'S2']),
  { op: 'AddLearner', newServer: 'S4' },
  changeTo(['S2', 'S4', 'S5']),
  changeTo(['S1', 'S2', 'S3']),
];

const TRANSFERS: readonly Json[] = THREE.map((target) => ({
  op: 'TransferLeadership',
  target,
}));

// PreVote keeps removed servers from disrupting the cluster.
const CHANGING = { members: THREE, catchesUp: false, preVote: 'full' } as const;

export const raftFaults: Model = defineWideModel(
  {
    id: 'models/raft-faults',
    about: 'Raft under random crashes, partitions, losses, duplicates and long delays.',
    source: 'Ongaro, Consensus: Bridging Theory and Practice (2014)',
    isSampled: true,
  },
  {
    core: define('Three servers that follow Figure 2.', {}),
    'five-servers': define('Five servers with PreVote, and leaders that step down.', {
      servers: 5,
      rules: { preVote: 'full', stepsDownWithoutQuorum: true },
    }),
    snapshots: define('A snapshot after every second entry.', { rules: { snapshotAfter: 2 } }),
    'slow-disks': define('Snapshots, and crashes that lose or tear a write.', {
      rules: { snapshotAfter: 2 },
      hasSlowDisks: true,
    }),
    sessions: define('Sessions that expire, with snapshots.', {
      rules: { sessionTimeout: ms(150), snapshotAfter: 4 },
      pause: 250,
    }),
    'read-index': define('Leaders and followers serve reads by ReadIndex.', {
      rules: { reads: 'readIndex', followersRead: true, snapshotAfter: 4 },
    }),
    leases: define('Reads under a lease, with PreVote and snapshots.', {
      rules: { reads: 'lease', preVote: 'full', snapshotAfter: 1 },
      pause: 600,
    }),
    transfers: define('Reads under a lease, and transfers of leadership.', {
      rules: { reads: 'lease', transfers: true },
      operator: TRANSFERS,
      pause: 600,
    }),
    'fast-heartbeats': {
      about: 'Hundreds of rounds fit into one lease, and the first holder is isolated.',
      build: () => ({
        ...build({ rules: { reads: 'lease', heartbeat: 500 } }),
        script: [when({ kind: 'fact', type: 'holds' }, isolate(THAT_NODE), { after: ms(20) })],
        drawFaults: undefined,
        ends: ms(600),
      }),
    },
    'single-changes': define('Members change one at a time, with learners and snapshots.', {
      servers: 5,
      rules: { ...CHANGING, changes: 'repaired', snapshotAfter: 2 },
      operator: ONE_AT_A_TIME,
    }),
    'joint-changes': define('Members change by joint consensus.', {
      servers: 5,
      rules: { ...CHANGING, changes: 'joint', snapshotAfter: 4 },
      operator: JOINT,
    }),
    mixed: {
      about: 'Each seed draws its own features, so that every two of them meet.',
      build: buildMixed,
    },
  },
);

function define(about: string, setup: Setup): WideVariant {
  return { about, build: () => build(setup) };
}

const WINDOW = ms(1500);
const WINDOWS = 4;
const SLOW_SYNC = within(1, 4);

function build(setup: Setup): MinimalModel {
  const { rules = {}, hasSlowDisks = false } = setup;
  const servers = serverNames(setup.servers ?? 3);
  const options = { ...DEFAULT_TIMES, servers, machine: counter(), ...rules };
  const clients = createClients(servers, setup);
  return {
    nodes: [...clients, ...createServers(options)],
    network: datagrams([{ type: 'reordering', chance: ratio(1, 10), by: within(0, 1200) }]),
    script: [...DEPOSE_LEADERS, ...(hasSlowDisks ? TEAR_WRITES : [])],
    ...(hasSlowDisks && { disks: SLOW_SYNC }),
    // A client resends for each redirect, so duplicates on its links would multiply without end.
    drawFaults: randomFaults({ nodes: servers, mortal: servers, window: WINDOW, windows: WINDOWS }),
    claims: [
      ...listClaims(rules.members ?? servers, setup),
      ...serverInvariants({ servers, clients: clients.map(({ name }) => name) }),
    ],
    ends: WINDOW * WINDOWS,
    disabled: [],
  };
}

/** The faults and the claims are those of a cluster with all features. */
function buildMixed(): MinimalModel {
  const rules = { ...CHANGING, changes: 'joint', reads: 'lease', snapshotAfter: 1 } as const;
  const whole = build({ servers: 5, rules, operator: JOINT, hasSlowDisks: true });
  const built: (readonly NodeSpec[])[] = [];
  return {
    ...whole,
    forSeed(seed) {
      const combination = seed % COMBINATIONS;
      const features = drawFeatures(combination);
      const own = (built[combination] ??= build(toSetup(features)).nodes);
      // With fixed members, S4 and S5 wait in vain to be added.
      const nodes = [...own, ...whole.nodes.slice(own.length)];
      return { nodes, disks: features.hasSlowDisks ? SLOW_SYNC : within(0, 0) };
    },
  };
}

function toSetup({ rules, ...features }: Required<Features>): Setup {
  const changes = rules.changes === 'joint' ? JOINT : ONE_AT_A_TIME;
  const transfers = rules.transfers ? TRANSFERS : [];
  const inTurn = changes.flatMap((change, n) => [change, ...transfers.slice(n, n + 1)]);
  return {
    ...features,
    servers: rules.changes ? 5 : 3,
    rules: { ...rules, members: THREE },
    operator: rules.changes ? inTurn : transfers,
    hasReaders: true,
  };
}

/** Leaders are isolated soon after they win: before they replicate, after that, or much later. */
const DEPOSE_LEADERS: readonly ScriptedFault[] = [
  ...[0, 15, 60, 200].map((delay) =>
    when({ kind: 'fact', type: 'leads' }, isolate(THAT_NODE), {
      after: ms(delay),
      chance: ratio(1, 6),
      times: 100,
    }),
  ),
  when({ kind: 'fact', type: 'leads' }, heal(), { chance: ratio(1, 2), times: 100 }),
  when({ kind: 'partition' }, heal(), { after: ms(450), chance: ratio(2, 3), times: 100 }),
];

const TEAR = crash(THAT_NODE, 'torn');

/** Servers crash while they write. A snapshot's write has the most fields that can tear. */
const TEAR_WRITES: readonly ScriptedFault[] = [
  when({ kind: 'fact', type: 'appended' }, TEAR, { chance: ratio(1, 20), times: 100 }),
  when({ kind: 'fact', type: 'installed' }, TEAR, { chance: ratio(1, 2), times: 100 }),
  when({ kind: 'crash' }, restart(THAT_NODE), { after: ms(10), times: 300 }),
];

/** The initial members share one state machine, and the other servers share another. */
function createServers(options: RaftOptions): NodeSpec[] {
  const { servers, members = servers } = options;
  const shared: NodeSpec[] = [];
  return servers.map((name) => ({
    ...(shared[members.includes(name) ? 0 : 1] ??= raftServer(name, options)),
    name,
  }));
}

function createClients(servers: readonly NodeId[], setup: Setup): NodeSpec[] {
  const { rules = {}, operator, pause = 80, hasReaders = rules.reads !== undefined } = setup;
  const create = (name: NodeId, first: number, options: Partial<ClientOptions>): NodeSpec =>
    raftClient(name, {
      servers: [...servers.slice(first), ...servers.slice(0, first)],
      commands: [{ op: 'add', by: 1 }],
      think: within(0, 80),
      patience: ms(70),
      repeat: true,
      ...options,
    });
  const writer = { think: within(0, pause), registers: rules.sessionTimeout !== undefined };
  const queries = rules.reads !== undefined;
  // A reader that gives up keeps its server, even if that server is a deposed leader.
  const reader = {
    commands: [{ op: 'read' }],
    queries,
    attempts: 1,
    registers: writer.registers && !queries,
  };
  const admin = { commands: operator ?? [], think: within(0, 200), attempts: 3 };
  return [
    create('A', 0, writer),
    create('B', 1, writer),
    ...(hasReaders
      ? [create('R1', 1, reader), create('R2', 2, { ...reader, patience: ms(400) })]
      : []),
    ...(operator ? [create(OPERATOR, 0, { ...admin, repeat: operator.length > 0 })] : []),
  ];
}

const LINEARIZABLE: ClaimInfo = {
  name: 'linearizable',
  kind: 'always',
  sentence: 'The counter’s history is linearizable.',
  source: 'Ongaro, Consensus: Bridging Theory and Practice, sections 6.3 and 6.4',
};

function listClaims(voters: readonly NodeId[], { rules = {}, hasSlowDisks }: Setup): Claim[] {
  const history = linearizable(LINEARIZABLE, toAnyModel(counterModel));
  const visible = [withEventFilter(history, ({ node }) => node !== OPERATOR), appliedTwice()];
  return [
    ...safety(),
    ...visible,
    committedOnAQuorum(voters),
    ...(hasSlowDisks ? [] : [termsIncrease()]),
    ...(rules.snapshotAfter === undefined ? [] : [sameLogOtherState()]),
    ...(rules.changes ? [configurationsOverlap(voters)] : []),
    ...(rules.reads === 'lease' ? [leaseIsExclusive()] : []),
  ];
}

/** Returns the request that makes these servers the only members. */
function changeTo(voters: readonly NodeId[]): Json {
  const changes = FIVE.map((server) => ({
    do: voters.includes(server) ? 'voter' : 'remove',
    server,
  }));
  return { op: 'ChangeConfiguration', changes };
}
