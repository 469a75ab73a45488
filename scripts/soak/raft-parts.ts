/**
 * Raft with any combination of its optional features, a scenario for the soak only. Each feature is
 * a parameter, so a random spec picks a random combination.
 */
import { ms } from '../../sim-core/base/time.ts';
import { historyClaim } from '../../sim-core/checkers/histories/history-claim.ts';
import type { ClaimInfo } from '../../sim-core/checkers/claims/claim.ts';
import { judgeHistory } from '../../sim-core/checkers/linearizability/linearizable.ts';
import { toAnyModel } from '../../sim-core/checkers/models/all.ts';
import { register as registerModel } from '../../sim-core/checkers/models/register.ts';
import { SAFETY } from '../../scenarios/raft/protocol/claims/claim-words.ts';
import { safety } from '../../scenarios/raft/protocol/claims/claims.ts';
import { raftClient, raftServer, register } from '../../scenarios/raft/protocol/index.ts';
import { getSettingOptions, SWITCHES } from '../../scenarios/raft/protocol/testing/switches.ts';
import type { Lesson, Variant } from '../../sim-core/lesson/lesson.ts';
import type { Cluster, Parameters, Scenario } from '../../sim-core/lesson/scenario.ts';

/** Linearizability of quorum reads, which holds under any clock error. */
const READS_ARE_CURRENT: ClaimInfo = {
  name: 'raft-is-linearizable',
  kind: 'always',
  sentence: 'Reads and writes fit one order, in which each is between its call and its response.',
  source: 'Ongaro, Consensus: Bridging Theory and Practice, section 6.4',
};

const holds = { is: 'holds' } as const;

const expect: Variant['expect'] = Object.fromEntries(
  [READS_ARE_CURRENT, ...SAFETY].map(({ name }) => [name, holds]),
);

const lesson: Lesson = {
  id: 'raft/parts',
  title: 'Raft with any combination of features',
  theme: 'consensus',
  question: 'Do the features work together?',
  source: { document: 'Ongaro, Consensus: Bridging Theory and Practice (2014)', where: '' },
  text: [],
  advice: '',
  challenge: '',
  goal: null,
  seed: 1,
  parameters: SWITCHES.map(({ name, values }) => {
    return { name, title: name, unit: 'times', least: 0, most: values.length - 1, usual: 0 };
  }),
  claims: [READS_ARE_CURRENT, ...SAFETY],
  variants: [{ id: 'any', title: 'any', ends: '', expect, story: [] }],
};

const MEMBERS = 'members';

const SERVERS = ['S1', 'S2', 'S3', 'S4'];

function build(_variant: string, parameters: Parameters): Cluster {
  const switched = getSettingOptions(SWITCHES.map(({ name }) => parameters[name] ?? 0));
  const options = {
    servers: SERVERS,
    electionTimeout: { low: ms(50), high: ms(100) },
    heartbeat: ms(15),
    machine: register(),
    ...switched,
  };
  const client = (name: string, values: readonly number[]) =>
    raftClient(name, {
      servers: SERVERS,
      commands: values.flatMap((value) => [{ op: 'write', value }, { op: 'read' }]),
      think: { low: 0, high: ms(60) },
      patience: ms(80),
      attempts: 12,
      queries: switched.reads !== undefined,
      registers: switched.sessionTimeout !== undefined,
    });
  const operator = raftClient('O', {
    servers: SERVERS,
    commands: [...(switched.changes ? CHANGES : []), ...(switched.transfers ? TRANSFERS : [])],
    think: { low: ms(20), high: ms(200) },
    patience: ms(100),
    attempts: 12,
    key: MEMBERS,
  });
  return {
    nodes: [
      ...SERVERS.map((name) => raftServer(name, options)),
      client('A', [1, 2, 3, 4, 5, 6]),
      client('B', [11, 12, 13, 14, 15, 16]),
      operator,
    ],
    network: {
      links: 'unordered',
      rules: [{ type: 'latency', latency: { shape: 'uniform', low: ms(1), high: ms(8) } }],
    },
    script: [],
    claims: [...(isLinearizable(switched) ? [IS_CURRENT] : []), ...safety()],
    ends: ms(2500),
  };
}

const MODEL = toAnyModel(registerModel);

/** Operator commands are not part of the register's history. */
const IS_CURRENT = historyClaim(READS_ARE_CURRENT, (operations) =>
  judgeHistory(
    MODEL,
    operations.filter(({ key }) => key !== MEMBERS),
    {},
  ),
);

const CHANGES = [
  { op: 'AddServer', newServer: 'S4' },
  { op: 'RemoveServer', oldServer: 'S1' },
  { op: 'AddLearner', newServer: 'S1' },
  { op: 'RemoveServer', oldServer: 'S2' },
  { op: 'AddServer', newServer: 'S1' },
];

const TRANSFERS = [
  { op: 'TransferLeadership', target: 'S3' },
  { op: 'TransferLeadership', target: 'S4' },
];

/**
 * True if these options guarantee linearizability. Leases depend on clocks, and without sessions a
 * command may be executed twice.
 */
function isLinearizable({ reads, sessions = true }: ReturnType<typeof getSettingOptions>): boolean {
  return reads !== 'lease' && sessions;
}

export const RAFT_PARTS: Scenario = { lesson, build };
