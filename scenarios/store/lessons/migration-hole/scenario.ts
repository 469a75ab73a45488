/**
 * Migration scenario. A node joins a hive (a wrpme cluster) and takes over an entry, while A
 * updates that entry and B puts it. Variants differ in whether the new node first joins or first
 * fetches its entries.
 */
import { ms } from '../../../../sim-core/base/time.ts';
import { crash } from '../../../../sim-core/network/faults.ts';
import {
  acknowledgedUpdateLost,
  everyoneIsAnswered,
  neverTwoSuccessfulPuts,
  presentEntryNotFound,
} from '../../protocol/claims/hive-claims.ts';
import { hiveClient, hiveNode, type Migration } from '../../protocol/index.ts';
import { scriptedCalls } from '../../protocol/programs/scripted-calls.ts';
import type {
  Cluster,
  Parameters,
  Scenario,
  MinimalModel,
} from '../../../../sim-core/lesson/scenario.ts';
import { reliableNetwork, selectClaims, minimalModel, lookUp } from '../../../shared/vocabulary.ts';
import { CHECK_INTERVAL, NO_SUSPICION, ONE_BACKOFF, within } from '../hive.ts';
import { lesson } from './lesson.ts';
import { question } from './question.ts';

const MIGRATIONS: Readonly<Record<string, Migration>> = {
  'join-first': 'join, then pull',
  'copy-then-join': 'copy, then join',
  'copy-hand-over-join': 'copy, hand over, join',
  'try-again': 'join, refuse, pull',
};

/** Listed in migration order. */
const contents = { bike: 'tandem', boat: 'canoe', bus: 'coach', car: 'roadster' };

/** N1 owns all entries until N3 joins. */
const ids = { N1: 5_000, N2: 15_000, N3: 65_000 };

export const scenario: Scenario = {
  lesson,
  question,
  solution: { seed: 1, change: { do: 'fault', at: 66_000, fault: crash('N1') } },
  build,
  minimalModel: buildMinimalModel,
};

function build(variant: string, parameters: Parameters): Cluster {
  const migration = lookUp(MIGRATIONS, variant);
  const hive = { founders: ['N1', 'N2'], ids, contents, stabilization: CHECK_INTERVAL, migration };
  const think = within(0, parameters['think'] ?? 100);
  const get = { after: within(0, 30), request: { type: 'get', alias: 'car' } } as const;
  const update = { type: 'update', alias: 'car', content: 'sedan' } as const;
  const put = { type: 'put', alias: 'car', content: 'coupe' } as const;
  // Many attempts, so that no client fails by giving up early. Another lesson covers that.
  const client = { nodes: ['N2'], attempts: 20, backoff: within(5, 10) };
  return {
    nodes: [
      hiveClient('A', scriptedCalls([{ after: think, request: update }, get]), client),
      ...hive.founders.map((name) => hiveNode(name, hive)),
      hiveNode('N3', hive, { contact: 'N2', joins: within(20, 20) }),
      hiveClient('B', scriptedCalls([{ after: think, request: put }, get]), client),
    ],
    network: reliableNetwork,
    script: [],
    claims: selectClaims(lesson, variant, [
      presentEntryNotFound(contents),
      acknowledgedUpdateLost(contents),
      neverTwoSuccessfulPuts(contents),
      everyoneIsAnswered({ A: 2, B: 2 }),
    ]),
    ends: ms(300),
  };
}

/** The same cluster, without neighbour checks. */
function buildMinimalModel(variant: string): MinimalModel {
  return minimalModel(build(variant, {}), { disabled: NO_SUSPICION, budgets: ONE_BACKOFF });
}
