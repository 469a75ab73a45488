/**
 * Split ring scenario. A partition splits a hive in two, with one client on each side. Both clients
 * put the same lock, and then the partition heals. Variants differ in how many nodes must have a
 * write.
 */
import { ms } from '../../../../sim-core/base/time.ts';
import { at } from '../../../../sim-core/kernel/schedule/script.ts';
import { heal, partition } from '../../../../sim-core/network/faults.ts';
import {
  conflictRefused,
  oneSuccessfulPutPerAlias,
  waitForPut,
} from '../../protocol/claims/claims.ts';
import { acknowledgedPutOverwritten, aPutSucceeds } from '../../protocol/claims/hive-claims.ts';
import { hiveClient, hiveNode } from '../../protocol/index.ts';
import { scriptedCalls } from '../../protocol/programs/scripted-calls.ts';
import type {
  Cluster,
  Parameters,
  Scenario,
  MinimalModel,
} from '../../../../sim-core/lesson/scenario.ts';
import {
  reliableNetwork,
  selectClaims,
  minimalModel,
  lookUp,
  prose,
} from '../../../shared/vocabulary.ts';
import { within } from '../hive.ts';
import { lesson } from './lesson.ts';
import { question } from './question.ts';

const BY_MAJORITY: Readonly<Record<string, boolean>> = {
  rejoin: false,
  quorum: true,
  'votes-in-memory': true,
};

/** `lock` has id 57,400, so N3 owns it. In a ring without N3, N1 would own it. */
const ids = { N1: 10_000, N2: 30_000, N3: 60_000 };

const PARTITION_AT = ms(100);

/** Default duration of the partition, in milliseconds. */
const DEFAULT_DURATION = 400;

export const scenario: Scenario = {
  lesson,
  question,
  solution: { seed: 1, change: { do: 'fault', at: 0, fault: partition(['N1'], ['N2'], ['N3']) } },
  build,
  minimalModel: buildMinimalModel,
  whyNoModel: prose`It needs a partition that heals and two rings that merge, which has too many
    states.`,
};

function build(variant: string, parameters: Parameters): Cluster {
  const byMajority = lookUp(BY_MAJORITY, variant);
  const duration = parameters['wall'] ?? DEFAULT_DURATION;
  const healsAt = PARTITION_AT + ms(duration);
  // A put that the partition blocks gets its reply only after the partition heals, so the timeouts
  // grow with the partition's duration.
  const extraMs = Math.max(0, duration - DEFAULT_DURATION);
  const hive = {
    founders: ['N1', 'N2', 'N3'],
    ids,
    contents: {},
    byMajority,
    forgetsVotes: variant === 'votes-in-memory',
    stabilization: { least: ms(50), most: ms(100) },
  };
  const client = (name: string, node: string) => {
    const put = { type: 'put', alias: 'lock', content: name } as const;
    const get = { type: 'get', alias: 'lock' } as const;
    const program = scriptedCalls([
      { after: within(0, 500), request: put },
      { after: within(400, 400), request: get },
    ]);
    // Enough time and attempts to outlast the partition.
    const retries = { timeout: ms(1000 + extraMs), attempts: 30, backoff: within(20, 40) };
    return hiveClient(name, program, { nodes: [node], ...retries });
  };
  return {
    nodes: [
      client('A', 'N1'),
      ...hive.founders.map((name) => hiveNode(name, hive)),
      client('B', 'N3'),
    ],
    network: reliableNetwork,
    script: [at(PARTITION_AT, partition(['A', 'N1', 'N2'], ['N3', 'B'])), at(healsAt, heal())],
    claims: selectClaims(lesson, variant, [
      oneSuccessfulPutPerAlias(),
      acknowledgedPutOverwritten(),
      conflictRefused(),
      aPutSucceeds(),
    ]),
    measures: [waitForPut()],
    ends: Math.max(healsAt, ms(500)) + ms(700 + extraMs),
  };
}

/** A permanent partition from the start. Each node checks twice, and each client puts once. */
function buildMinimalModel(variant: string): MinimalModel | null {
  // Without a restart, this variant has the same states as `quorum`.
  if (variant === 'votes-in-memory') return null;
  const cutLinks = ['N1', 'N2'].flatMap((name) => [`${name}>N3`, `N3>${name}`]);
  return minimalModel(build(variant, {}), {
    script: [],
    disabled: [...cutLinks, 'ring/search', 'store/timeout'],
    budgets: { timeouts: { 'ring/check': 2, 'store/backoff': 0, 'program/pause': 1 } },
    but: ['acknowledged-put-overwritten'],
  });
}
