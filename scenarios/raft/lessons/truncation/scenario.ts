/**
 * Log truncation scenario. One client writes as fast as it gets replies, over a network that
 * sometimes reorders messages. S1 has the shortest timeouts and is the first leader. It crashes
 * during the workload.
 */
import { ratio } from '../../../../sim-core/base/random/integers.ts';
import { ms } from '../../../../sim-core/base/time.ts';
import { when } from '../../../../sim-core/kernel/schedule/script.ts';
import { crash, THAT_NODE } from '../../../../sim-core/network/faults.ts';
import { safety } from '../../protocol/claims/claims.ts';
import { aCommandCommits, committedEntryLost } from '../../protocol/claims/commit-claims.ts';
import { raftClient, raftServer, register, type RaftOptions } from '../../protocol/index.ts';
import type {
  Cluster,
  Parameters,
  Scenario,
  MinimalModel,
} from '../../../../sim-core/lesson/scenario.ts';
import { selectClaims, lookUp } from '../../../shared/vocabulary.ts';
import { datagrams, serverNames, DEFAULT_TIMES, writes } from '../cluster.ts';
import { smallCluster, SUCCESSION } from '../minimal-model.ts';
import { lesson } from './lesson.ts';
import { question } from './question.ts';

const RULES: Readonly<Record<string, Pick<RaftOptions, 'mistake'>>> = {
  always: { mistake: 'truncates without a conflict' },
  'on-conflict': {},
};

/** More commands than the client can write before the run ends. */
const COMMANDS = 'abcdefghijklmnopqrstuvwxyz';

/** An `AppendEntries` that is overtaken by the next one, which carries one more entry. */
const LATE = { do: 'drop', from: 'S1', to: 'S3', type: 'AppendEntries', n: 8, copy: 0 } as const;

export const scenario: Scenario = {
  lesson,
  question,
  solution: { seed: 24, change: LATE },
  build,
  minimalModel: buildMinimalModel,
};

function build(variant: string, { late = 200 }: Parameters): Cluster {
  const rules = lookUp(RULES, variant);
  const servers = serverNames(3);
  const options = { ...DEFAULT_TIMES, servers, machine: register(), ...rules };
  const s1Options = { ...options, electionTimeout: { low: ms(130), high: ms(140) } };
  const client = {
    servers,
    commands: writes([...COMMANDS]),
    think: { low: ms(0), high: ms(40) },
    patience: ms(200),
  };
  const overtaken = { low: ms(20), high: ms(late) };
  return {
    nodes: [
      raftClient('A', client),
      ...servers.map((name) => raftServer(name, name === 'S1' ? s1Options : options)),
    ],
    network: datagrams([{ type: 'reordering', chance: ratio(1, 5), by: overtaken }]),
    script: [when({ kind: 'fact', type: 'leads' }, crash(THAT_NODE), { after: ms(600) })],
    claims: selectClaims(lesson, variant, [committedEntryLost(), aCommandCommits(), ...safety()]),
    ends: ms(1400),
  };
}

/**
 * Minimal model: one write and a second leader. The AppendEntries for the write may overtake the
 * one that carries the first leader's no-op.
 */
function buildMinimalModel(variant: string): MinimalModel {
  return smallCluster(build(variant, {}), SUCCESSION);
}
