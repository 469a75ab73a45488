/**
 * Figure 8 scenario. Five servers run under a nemesis: each new leader reaches only some of the
 * others and then crashes. This produces the sequence of leaders in Figure 8 without scripting it.
 * The paper's own run is in `paper-cluster.ts`.
 */
import { ms } from '../../../../sim-core/base/time.ts';
import type { Pattern } from '../../../../sim-core/kernel/events/pattern.ts';
import { when, type ScriptedFault } from '../../../../sim-core/kernel/schedule/script.ts';
import {
  crash,
  heal,
  restart,
  THAT_NODE,
  type Fault,
} from '../../../../sim-core/network/faults.ts';
import { safety } from '../../protocol/claims/claims.ts';
import { aCommandCommits, committedEntryOverwritten } from '../../protocol/claims/commit-claims.ts';
import { oneLeader } from '../../protocol/claims/election-claims.ts';
import { raftClient, raftServer, register, type RaftOptions } from '../../protocol/index.ts';
import type { Cluster, Scenario, MinimalModel } from '../../../../sim-core/lesson/scenario.ts';
import { selectClaims, drop, lookUp } from '../../../shared/vocabulary.ts';
import { datagrams, serverNames, DEFAULT_TIMES, writes } from '../cluster.ts';
import { lesson } from './lesson.ts';
import { buildPaperCluster } from './paper-cluster.ts';
import { question } from './question.ts';
import { disconnected, smallCluster, threeServers, writesOnce } from '../minimal-model.ts';

const RULES: Readonly<Record<string, Pick<RaftOptions, 'commitsOldTerms' | 'appendsNoOp'>>> = {
  'counts-old-terms': { commitsOldTerms: true, appendsNoOp: false },
  'counts-its-own-term': { commitsOldTerms: false, appendsNoOp: false },
  'counts-old-terms-behind-a-no-op': { commitsOldTerms: true, appendsNoOp: true },
};

/** The variants that follow the paper: whose rules each has, and the panel that follows (c). */
const PAPER: Readonly<Record<string, { readonly rules: string; readonly ending: 'd' | 'e' }>> = {
  paper: { rules: 'counts-old-terms', ending: 'd' },
  'paper-d': { rules: 'counts-its-own-term', ending: 'd' },
  'paper-e': { rules: 'counts-its-own-term', ending: 'e' },
};

/** Number of leaders that crash. */
const CRASHES = 12;

/** More commands than the client can send before the run ends. */
const COMMANDS = 'abcdefghijklmnopqrstuvwxyz';

export const scenario: Scenario = {
  lesson,
  question,
  solution: { seed: 930, change: drop('S2', 'S4', 'RequestVoteReply') },
  build,
  minimalModel: (variant) => (PAPER[variant] ? null : buildMinimalModel(variant)),
  whyNoModel: (variant) =>
    PAPER[variant]
      ? 'This variant follows a script. A variant with random leaders model-checks its rule.'
      : null,
};

function build(variant: string): Cluster {
  const paper = PAPER[variant];
  // The paper's clients never retry, so those variants promise only that a leader is elected.
  const claims = [committedEntryOverwritten(), aCommandCommits(), oneLeader(), ...safety()];
  return {
    ...(paper ? buildPaperCluster(lookUp(RULES, paper.rules), paper.ending) : buildRandom(variant)),
    claims: selectClaims(lesson, variant, claims),
  };
}

function buildRandom(variant: string): Omit<Cluster, 'claims'> {
  const rules = lookUp(RULES, variant);
  const servers = serverNames(5);
  const options = { ...DEFAULT_TIMES, servers, machine: register(), ...rules };
  const client = {
    servers,
    commands: writes([...COMMANDS]),
    think: { low: ms(0), high: ms(300) },
    patience: ms(30),
    // The client tries each server once. The next leader then gets a different command, so entries
    // can be distinguished by the value that they write.
    attempts: servers.length,
  };
  return {
    nodes: [raftClient('A', client), ...servers.map((name) => raftServer(name, options))],
    network: datagrams(),
    script: nemesis(servers),
    ends: ms(5000),
  };
}

/**
 * Minimal model. Three servers are enough: S1 and S3 lead in turn with S2's vote, and each has its
 * own entry at the same index. They cannot reach each other, so S3 loses elections until its term
 * is ahead.
 */
function buildMinimalModel(variant: string): MinimalModel {
  return smallCluster(build(variant), {
    servers: threeServers(RULES[variant] ?? {}),
    clients: [writesOnce('A', 'S1'), writesOnce('B', 'S3')],
    stands: { S1: 2, S3: 3 },
    // No claim here is about replies to clients.
    disabled: [...disconnected('S1', 'S3'), '>:ClientReply'],
  });
}

function nemesis(servers: readonly string[]): readonly ScriptedFault[] {
  const wins: Pattern = { kind: 'fact', type: 'leads' };
  const crashed: Pattern = { kind: 'crash' };
  const partitionFault: Fault = {
    type: 'partition',
    wall: { type: 'drawn', shape: 'reaches', of: servers, node: THAT_NODE },
  };
  return [
    when(wins, partitionFault, { times: CRASHES }),
    when(wins, crash(THAT_NODE), { after: ms(120), times: CRASHES }),
    when(crashed, heal(), { times: CRASHES }),
    when(crashed, restart(THAT_NODE), { after: ms(80), times: CRASHES }),
  ];
}
