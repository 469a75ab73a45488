/**
 * Four brokers, two clients that write, and one that asks another rank; the variants differ in who
 * dies, and when.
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

/** How long a broker is gone. */
const OUTAGE = ms(50);

/** However often it is gone: a viewer may break more. */
const BACK = { after: OUTAGE, times: 100 };

interface Way {
  readonly failed: string;
  /** Those who write by way of other brokers. */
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

/** Rank 3 is below rank 1, and ranks 1 and 2 are below the root. */
const TREE = { size: 4, fanout: 2 };

const PAGES = 3;

/** C asks rank 3 for its version, so often that it also does while there is no way there. */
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

/** A alone, with one page. The broker dies at any moment, and is back at any later one. */
function smallest(variant: string): Smallest {
  const built = build(variant, {});
  const { failed = '' } = WAYS[variant] ?? {};
  return inStates(built, {
    nodes: built.nodes.filter(({ name }) => name !== 'B' && name !== 'C'),
    script: [at(0, crash(failed)), when({ kind: 'crash' }, restart(failed))],
    budgets: { timeouts: { 'program/think': 1, 'program/patience': 1 } },
  });
}
