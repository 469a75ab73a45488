/**
 * Replication scenario. A leader that has just replied to its client reaches only some of the
 * others and then crashes. The variants differ in how many servers must have a command before it is
 * acknowledged.
 */
import { ms } from '../../../../sim-core/base/time.ts';
import type { Pattern } from '../../../../sim-core/kernel/events/pattern.ts';
import { when, type ScriptedFault } from '../../../../sim-core/kernel/schedule/script.ts';
import { crash, heal, THAT_NODE, type Fault } from '../../../../sim-core/network/faults.ts';
import { safety } from '../../protocol/claims/claims.ts';
import {
  aCommandCommits,
  committedEntryLost,
  stillAnswers,
} from '../../protocol/claims/commit-claims.ts';
import { raftClient, raftServer, register } from '../../protocol/index.ts';
import type { RaftOptions } from '../../protocol/index.ts';
import type {
  Cluster,
  Parameters,
  Scenario,
  MinimalModel,
} from '../../../../sim-core/lesson/scenario.ts';
import { selectClaims, lookUp } from '../../../shared/vocabulary.ts';
import { datagrams, serverNames, DEFAULT_TIMES, writes } from '../cluster.ts';
import { lesson } from './lesson.ts';
import { question } from './question.ts';
import { smallCluster, SUCCESSION } from '../minimal-model.ts';

const ACKNOWLEDGE: Readonly<Record<string, NonNullable<RaftOptions['acknowledgeAfter']>>> = {
  'after-one': 'one',
  'after-a-majority': 'majority',
  'after-all': 'all',
};

export const scenario: Scenario = { lesson, question, build, minimalModel: buildMinimalModel };

function build(variant: string, parameters: Parameters): Cluster {
  const acknowledgeAfter = lookUp(ACKNOWLEDGE, variant);
  const servers = serverNames(parameters['servers'] ?? 5);
  const crashes = parameters['deaths'] ?? 1;
  const options = { ...DEFAULT_TIMES, servers, machine: register(), acknowledgeAfter };
  const client = {
    servers,
    commands: writes(['1', '2', '3', '4', '5', '6', '7', '8']),
    think: { low: ms(50), high: ms(100) },
    patience: ms(200),
  };
  return {
    nodes: [raftClient('A', client), ...servers.map((name) => raftServer(name, options))],
    network: datagrams(),
    script: crashLeaders(servers, crashes),
    claims: selectClaims(lesson, variant, [
      committedEntryLost(),
      stillAnswers(['A']),
      aCommandCommits(),
      ...safety(),
    ]),
    ends: ms(1400 + 600 * crashes),
  };
}

/** Minimal model: three servers, one write and a second leader. */
function buildMinimalModel(variant: string): MinimalModel {
  return smallCluster(build(variant, { servers: 3 }), SUCCESSION);
}

/**
 * Fault script. After its second ack, a leader reaches none, some or all but one of the others, and
 * then crashes.
 */
function crashLeaders(servers: readonly string[], times: number): readonly ScriptedFault[] {
  const secondOk: Pattern = { kind: 'send', type: 'ClientReply', data: { status: 'OK' }, nth: 2 };
  const partitionFault: Fault = {
    type: 'partition',
    wall: { type: 'drawn', shape: 'reaches', of: servers, node: THAT_NODE },
  };
  return [
    when(secondOk, partitionFault, { times }),
    when(secondOk, crash(THAT_NODE), { after: ms(1), times }),
    when({ kind: 'crash' }, heal(), { after: ms(10), times }),
  ];
}
