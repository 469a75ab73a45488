/** Scenario: ten clients with one job each, and four server designs under the same faults. */
import { ratio } from '../../../../sim-core/base/random/integers.ts';
import { ms, seconds } from '../../../../sim-core/base/time.ts';
import { notApplicable } from '../../../../sim-core/checkers/claims/measure.ts';
import { at, when, type ScriptedFault } from '../../../../sim-core/kernel/schedule/script.ts';
import type { NodeSpec } from '../../../../sim-core/kernel/parts/part.ts';
import { crash, restart } from '../../../../sim-core/network/faults.ts';
import { counter, raftClient, raftServer } from '../../../raft/protocol/index.ts';
import { answeredOrGivenUp, someAreAnswered, waitsForever } from '../../protocol/claims.ts';
import { httpClient, httpServer, LAZY_PIRATE, rpcClient, rpcServer } from '../../protocol/index.ts';
import { doneTwice, longestCall, neverAnswered, neverDone } from '../../protocol/measures.ts';
import { noneExecutedTwice } from '../../protocol/retry-claims.ts';
import type { Cluster, Scenario, MinimalModel } from '../../../../sim-core/lesson/scenario.ts';
import {
  reliableNetwork,
  selectClaims,
  minimalModel,
  lookUp,
  prose,
} from '../../../shared/vocabulary.ts';
import { lesson } from './lesson.ts';
import { question } from './question.ts';

const CLIENTS = Array.from({ length: 10 }, (_, n) => `C${n + 1}`);

/** Returns a client's think time. The last client always calls after the server has restarted. */
function getThinkTime(client: string) {
  return client === 'C10' ? { low: ms(1800), high: ms(1900) } : { low: 0, high: ms(1500) };
}

/** A job takes 0.2 s, but one in ten takes 3 s. */
const WORK = {
  takes: [{ low: ms(200), high: ms(200) }],
  slow: { chance: ratio(1, 10), takes: { low: seconds(3), high: seconds(3) } },
};

const RAFT = ['S', 'S2', 'S3'];

const BUILDS: Readonly<Record<string, () => readonly NodeSpec[]>> = {
  'req-and-rep': () => [
    rpcServer('S', { work: WORK }),
    ...CLIENTS.map((name) =>
      rpcClient(name, { servers: ['S'], think: getThinkTime(name), patience: [] }),
    ),
  ],
  'lazy-pirate': () => [
    rpcServer('S', { work: WORK }),
    ...CLIENTS.map((name) =>
      rpcClient(name, { servers: ['S'], think: getThinkTime(name), patience: LAZY_PIRATE }),
    ),
  ],
  'thread-per-request': () => [
    httpServer('S', WORK),
    ...CLIENTS.map((name) => httpClient(name, 'S', getThinkTime(name))),
  ],
  'raft-with-sessions': () => [
    ...RAFT.map((name) =>
      raftServer(name, {
        servers: RAFT,
        machine: counter(),
        heartbeat: ms(50),
        electionTimeout: { low: ms(150), high: ms(300) },
      }),
    ),
    ...CLIENTS.map((name) =>
      raftClient(name, {
        servers: RAFT,
        commands: [{ op: 'add', by: 1 }],
        key: 'jobs',
        think: getThinkTime(name),
        patience: ms(500),
      }),
    ),
  ],
};

export const scenario: Scenario = {
  lesson,
  question,
  build,
  minimalModel: buildMinimalModel,
  whyNoModel: prose`The claim depends on elapsed time: Raft replies only after an undisturbed
    election, and its timers never stop firing.`,
};

function build(variant: string): Cluster {
  const nodes = lookUp(BUILDS, variant);
  const isRaft = variant === 'raft-with-sessions';
  const scope = isRaft ? 'in one server’s life' : 'anywhere';
  // The Raft variant does not model the work, so its waiting times are not comparable.
  const wait = isRaft ? notApplicable(longestCall(), 'not compared') : longestCall();
  return {
    nodes: nodes(),
    network: reliableNetwork,
    script: faults(),
    claims: selectClaims(lesson, variant, [
      waitsForever(),
      noneExecutedTwice(scope),
      someAreAnswered(),
      answeredOrGivenUp(ms(7500)),
    ]),
    measures: [neverAnswered(), neverDone(), doneTwice(scope), wait],
    ends: seconds(12),
  };
}

/**
 * One client, and S may crash once. Raft elects at most two leaders, and its client makes two
 * attempts.
 */
function buildMinimalModel(variant: string): MinimalModel {
  const cluster = build(variant);
  const nodes = cluster.nodes.filter(({ name }) => name === 'C1' || !CLIENTS.includes(name));
  if (variant !== 'raft-with-sessions')
    return minimalModel(cluster, {
      nodes,
      script: [at(0, crash('S')), when({ kind: 'crash' }, restart('S'))],
    });
  const elections = { 'S/raft/electionTimeout': 1, 'S2/raft/electionTimeout': 1 };
  return minimalModel(cluster, {
    nodes,
    script: [],
    disabled: ['S>S3', 'S3>S'],
    budgets: { timeouts: { ...elections, 'client/think': 1, 'client/patience': 1, '*': 0 } },
    but: ['waits-for-ever'],
  });
}

/** The server crashes during its sixth request. One message in fifty resets its connection. */
function faults(): readonly ScriptedFault[] {
  const resets = CLIENTS.flatMap((client) => {
    const reset = { type: 'reset', between: [client, 'S'] } as const;
    return [
      ...REQUESTS.map((type) => when({ kind: 'send', node: client, type }, reset, ODDS)),
      ...REPLIES.map((type) => when({ kind: 'send', node: 'S', peer: client, type }, reset, ODDS)),
    ];
  });
  const crashes = REQUESTS.map((type) =>
    when({ kind: 'deliver', node: 'S', type, nth: 6 }, crash('S'), { after: ms(50) }),
  );
  return [
    ...crashes,
    // A user's earlier crash must not use up the restart.
    when({ kind: 'crash', node: 'S' }, restart('S'), { after: ms(300), times: 2 }),
    ...resets,
  ];
}

const REQUESTS = ['request', 'ClientRequest'];
const REPLIES = ['reply', 'ClientReply'];

const ODDS = { chance: ratio(1, 50), times: 99, after: 500 };
