/**
 * Scenario: four brokers, two writers and a client that polls another rank. Variants differ in
 * which broker crashes, and when.
 */
import { ms } from '../../../sim-core/base/time.ts';
import { at, when, type ScriptedFault } from '../../../sim-core/kernel/script.ts';
import { crash, restart } from '../../../sim-core/network/faults.ts';
import { calls, fluxClient, fluxInstance } from '../../../sim-core/protocols/flux/index.ts';
import { contract } from '../../../sim-core/protocols/kvs/claims.ts';
import { diary, kvsModules } from '../../../sim-core/protocols/kvs/index.ts';
import {
  allIsWritten,
  doneAndNotTold,
  othersAreCutOff,
} from '../../../sim-core/protocols/kvs/outage-claims.ts';
import type { Built, Parameters, Scenario, Smallest } from '../../../sim-core/run/scenario.ts';
import { claimsOf, drop, inStates, lookUp } from '../../vocabulary.ts';
import { lesson } from './lesson.ts';
import { question } from './question.ts';
import { treeOf } from '../instance.ts';

/** Downtime of a broker. */
const OUTAGE = ms(50);

/** Restarts the broker after every crash, since the user may inject more faults. */
const BACK = { after: OUTAGE, times: 100 };

interface Way {
  readonly failed: string;
  /** Clients that write through other brokers. */
  readonly others: readonly string[];
  readonly script: readonly ScriptedFault[];
}

const WAYS: Readonly<Record<string, Way>> = {
  interior: {
    failed: 'rank1',
    others: ['A', 'B'],
    script: [
      at(ms(60), crash('rank1')),
      when({ kind: 'crash', node: 'rank1' }, restart('rank1'), BACK),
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
      when({ kind: 'crash', node: 'rank1' }, restart('rank1'), BACK),
    ],
  },
};

/** Rank 3 is a child of rank 1. Ranks 1 and 2 are children of the root. */
const TREE = { size: 4, fanout: 2 };

const PAGES = 3;

/** C polls rank 3 for its version, often enough to hit the outage. */
const asking = calls({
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
  smallest,
};

function build(variant: string, parameters: Parameters): Built {
  const way = lookUp(WAYS, variant);
  const think = ms(parameters['think'] ?? 0);
  return {
    nodes: [
      ...fluxInstance({
        ...TREE,
        modules: (rank) => kvsModules(rank),
      }),
      fluxClient('A', { rank: 3, program: diary({ key: 'A', pages: PAGES, think }) }),
      fluxClient('B', { rank: 2, program: diary({ key: 'B', pages: PAGES, think }) }),
      fluxClient('C', { rank: 0, program: asking }),
    ],
    network: treeOf(['A', 'B', 'C']),
    script: way.script,
    claims: claimsOf(lesson, variant, [
      othersAreCutOff({ failed: way.failed, clients: way.others, tree: TREE }),
      doneAndNotTold(),
      allIsWritten({ A: `page ${PAGES}`, B: `page ${PAGES}` }),
      ...contract(),
    ]),
  };
}

/** Minimal model: only A, with one page. The broker may crash and restart at any point. */
function smallest(variant: string): Smallest {
  const built = build(variant, {});
  const { failed = '' } = WAYS[variant] ?? {};
  return inStates(built, {
    nodes: built.nodes.filter(({ name }) => name !== 'B' && name !== 'C'),
    script: [at(0, crash(failed)), when({ kind: 'crash' }, restart(failed))],
    budgets: { timeouts: { 'program/think': 1, 'program/patience': 1 } },
  });
}
