/**
 * Leadership transfer scenario. Leader S1 has to restart while a client submits one command after
 * another. The variants differ in whether an operator first transfers leadership to S2.
 */
import { ms } from '../../../../sim-core/base/time.ts';
import type { NodeSpec } from '../../../../sim-core/kernel/parts/part.ts';
import { at, when, type ScriptedFault } from '../../../../sim-core/kernel/schedule/script.ts';
import { crash, restart } from '../../../../sim-core/network/faults.ts';
import { safety } from '../../protocol/claims/claims.ts';
import { aCommandCommits, stillAnswers } from '../../protocol/claims/commit-claims.ts';
import { longestClientWait, noLeaderForLong } from '../../protocol/claims/handover-claims.ts';
import { counter, raftClient, raftServer } from '../../protocol/index.ts';
import type {
  Cluster,
  Parameters,
  Scenario,
  MinimalModel,
} from '../../../../sim-core/lesson/scenario.ts';
import { selectClaims, lookUp, within } from '../../../shared/vocabulary.ts';
import { datagrams, FOREVER, serverNames, DEFAULT_TIMES } from '../cluster.ts';
import { lesson } from './lesson.ts';
import { question } from './question.ts';
import { submitsOnce, CHAIN, smallCluster } from '../minimal-model.ts';

const SERVERS = serverNames(3);

/** Time at which the operator starts, in milliseconds. */
const UPDATE = 450;

interface VariantConfig {
  readonly operators: readonly NodeSpec[];
  readonly stops: ScriptedFault;
}

const VARIANTS: Readonly<Record<string, VariantConfig>> = {
  restart: { operators: [], stops: at(ms(UPDATE), crash('S1')) },
  transfer: {
    operators: [
      raftClient('Operator', {
        servers: SERVERS,
        commands: [{ op: 'TransferLeadership', target: 'S2' }],
        think: within(UPDATE, UPDATE),
        patience: FOREVER,
      }),
    ],
    stops: when({ kind: 'end', node: 'Operator', why: 'ok' }, crash('S1')),
  },
};

export const scenario: Scenario = { lesson, question, build, minimalModel: buildMinimalModel };

function build(variant: string, parameters: Parameters): Cluster {
  const config = lookUp(VARIANTS, variant);
  const down = ms(parameters['down'] ?? 600);
  const options = { ...DEFAULT_TIMES, servers: SERVERS, machine: counter(), transfers: true };
  const s1Options = { ...options, electionTimeout: within(130, 140) };
  const client = {
    servers: SERVERS,
    commands: [{ op: 'add', by: 1 }],
    think: within(20, 40),
    patience: ms(50),
    repeat: true,
  };
  return {
    nodes: [
      raftClient('A', client),
      ...config.operators,
      ...SERVERS.map((name) => raftServer(name, name === 'S1' ? s1Options : options)),
    ],
    network: datagrams(),
    script: [config.stops, when({ kind: 'crash', node: 'S1' }, restart('S1'), { after: down })],
    claims: selectClaims(lesson, variant, [
      noLeaderForLong(),
      stillAnswers(['A', 'Operator']),
      aCommandCommits(),
      ...safety(),
    ]),
    measures: [longestClientWait('A')],
    ends: ms(900) + down,
  };
}

/**
 * Minimal model for the five safety properties: one write, and S2 campaigns after a timeout or on
 * request.
 */
function buildMinimalModel(variant: string): MinimalModel {
  const cluster = build(variant, {});
  const operators = cluster.nodes.filter(({ name }) => name === 'Operator');
  return smallCluster(cluster, {
    ...CHAIN,
    clients: [submitsOnce('A', ['S1'], { op: 'add', by: 1 }), ...operators],
    disabled: [...CHAIN.disabled, 'A>S2', 'Operator>S2'],
  });
}
