/**
 * Scenario: four brokers, two writers and a client that polls another rank. Variants differ in
 * which broker crashes, and when.
 */
import { ms } from '../../../../sim-core/base/time.ts';
import { at, when, type ScriptedFault } from '../../../../sim-core/kernel/schedule/script.ts';
import { crash, restart } from '../../../../sim-core/network/faults.ts';
import { calls, fluxClient, fluxInstance } from '../../protocol/flux/index.ts';
import { contract } from '../../protocol/claims/claims.ts';
import { diary, kvsModules } from '../../protocol/index.ts';
import {
  allIsWritten,
  committedWithoutAck,
  othersAreCutOff,
} from '../../protocol/claims/outage-claims.ts';
import type {
  Cluster,
  Parameters,
  Scenario,
  MinimalModel,
} from '../../../../sim-core/lesson/scenario.ts';
import { selectClaims, drop, minimalModel, lookUp } from '../../../shared/vocabulary.ts';
import { lesson } from './lesson.ts';
import { question } from './question.ts';
import { createTreeNetwork } from '../instance.ts';

/** Downtime of a broker. */
const OUTAGE = ms(50);

/** Restarts the broker after every crash, since the user may inject more faults. */
const RESTART_OPTIONS = { after: OUTAGE, times: 100 };

interface VariantConfig {
  readonly failed: string;
  /** Clients that write through other brokers. */
  readonly others: readonly string[];
  readonly script: readonly ScriptedFault[];
}

const VARIANTS: Readonly<Record<string, VariantConfig>> = {
  interior: {
    failed: 'rank1',
    others: ['A', 'B'],
    script: [
      at(ms(60), crash('rank1')),
      when({ kind: 'crash', node: 'rank1' }, restart('rank1'), RESTART_OPTIONS),
    ],
  },
  leaf: {
    failed: 'rank2',
    others: ['A'],
    script: [at(ms(60), crash('rank2')), at(ms(60) + OUTAGE, restart('rank2'))],
  },
  'mid-commit': {
    failed: 'rank1',
    others: ['A', 'B'],
    script: [
      when({ kind: 'send', node: 'rank1', type: 'kvs.relaycommit' }, crash('rank1'), {
        after: ms(6),
      }),
      when({ kind: 'crash', node: 'rank1' }, restart('rank1'), RESTART_OPTIONS),
    ],
  },
};

/** Rank 3 is a child of rank 1. Ranks 1 and 2 are children of the root. */
const TREE = { size: 4, fanout: 2 };

const PAGES = 3;

/** C polls rank 3 for its version, often enough to hit the outage. */
const poller = calls({
  call: {
    operation: 'get_version',
    key: '.',
    returns: 'rootseq',
    topic: 'kvs.getroot',
    nodeid: 3,
    payload: { namespace: 'primary' },
  },
  times: 5,
  think: ms(40),
});

export const scenario: Scenario = {
  lesson,
  question,
  solution: { seed: 1, change: drop('A', 'rank3', 'kvs.commit') },
  build,
  minimalModel: buildMinimalModel,
};

function build(variant: string, parameters: Parameters): Cluster {
  const config = lookUp(VARIANTS, variant);
  const think = ms(parameters['think'] ?? 0);
  return {
    nodes: [
      ...fluxInstance({
        ...TREE,
        modules: (rank) => kvsModules(rank),
      }),
      fluxClient('A', { rank: 3, program: diary({ key: 'A', pages: PAGES, think }) }),
      fluxClient('B', { rank: 2, program: diary({ key: 'B', pages: PAGES, think }) }),
      fluxClient('C', { rank: 0, program: poller }),
    ],
    network: createTreeNetwork(['A', 'B', 'C']),
    script: config.script,
    claims: selectClaims(lesson, variant, [
      othersAreCutOff({ failed: config.failed, clients: config.others, tree: TREE }),
      committedWithoutAck(),
      allIsWritten({ A: `page ${PAGES}`, B: `page ${PAGES}` }),
      ...contract(),
    ]),
  };
}

/** Minimal model: only A, with one page. The broker may crash and restart at any point. */
function buildMinimalModel(variant: string): MinimalModel {
  const cluster = build(variant, {});
  const { failed = '' } = VARIANTS[variant] ?? {};
  return minimalModel(cluster, {
    nodes: cluster.nodes.filter(({ name }) => name !== 'B' && name !== 'C'),
    script: [at(0, crash(failed)), when({ kind: 'crash' }, restart(failed))],
    budgets: { timeouts: { 'program/think': 1, 'program/patience': 1 } },
  });
}
