/**
 * Ring lookup scenario. A client reads an entry while nodes join the hive. Each new node is
 * positioned between the entry and its current owner, so every join moves the entry. Variants
 * differ in the number of new nodes and in the client's retry policy.
 */
import {
  everyoneIsAnswered,
  found,
  rightNodeOrError,
  getGivesUp,
} from '../../protocol/claims/hive-claims.ts';
import { hiveClient, hiveNode } from '../../protocol/index.ts';
import { scriptedCalls } from '../../protocol/programs/scripted-calls.ts';
import { ms } from '../../../../sim-core/base/time.ts';
import type {
  Cluster,
  Parameters,
  Scenario,
  MinimalModel,
} from '../../../../sim-core/lesson/scenario.ts';
import { selectClaims, minimalModel, lookUp, prose } from '../../../shared/vocabulary.ts';
import { hiveNetwork, CHECK_INTERVAL, NO_SUSPICION, ONE_BACKOFF, within } from '../hive.ts';
import { lesson } from './lesson.ts';
import { question } from './question.ts';

interface VariantConfig {
  readonly newcomers: readonly string[];
  readonly hasBackoff: boolean;
}

const NEWCOMERS = ['N3', 'N4', 'N5'];

const VARIANTS: Readonly<Record<string, VariantConfig>> = {
  'joins-in-a-row': { newcomers: NEWCOMERS, hasBackoff: false },
  'retry-with-backoff': { newcomers: NEWCOMERS, hasBackoff: true },
  'one-join': { newcomers: ['N3'], hasBackoff: false },
  stable: { newcomers: [], hasBackoff: false },
};

const contents = { car: 'roadster' };

/** `car` has id 63,993. Its owner is N1 at first, then N3, N4 and N5. */
const ids = { N1: 20_000, N2: 42_000, N3: 13_000, N4: 6_000, N5: 65_000 };

export const scenario: Scenario = {
  lesson,
  question,
  build,
  minimalModel: buildMinimalModel,
  whyNoModel: prose`It depends on timing: the ring has to stabilise during the client’s backoff
    or between two attempts.`,
};

function build(variant: string, parameters: Parameters): Cluster {
  const config = lookUp(VARIANTS, variant);
  const gap = parameters['gap'] ?? 20;
  const hive = {
    founders: ['N1', 'N2'],
    ids,
    contents,
    stabilization: CHECK_INTERVAL,
    migration: 'join, refuse, pull',
  } as const;
  const get = { after: within(0, 40), request: { type: 'get', alias: 'car' } } as const;
  const retries = config.hasBackoff ? { attempts: 20, backoff: within(10, 30) } : {};
  return {
    nodes: [
      hiveClient('A', scriptedCalls([get, get, get]), { nodes: ['N2'], ...retries }),
      ...hive.founders.map((name) => hiveNode(name, hive)),
      ...config.newcomers.map((name, index) => {
        const joins = within(20 + gap * index, 30 + gap * index);
        return hiveNode(name, hive, { contact: 'N1', joins });
      }),
    ],
    network: hiveNetwork(['A']),
    script: [],
    claims: selectClaims(lesson, variant, [
      getGivesUp(contents),
      rightNodeOrError(contents),
      found(['A']),
      everyoneIsAnswered({ A: 3 }),
    ]),
    ends: ms(400),
  };
}

/** One read, at most two new nodes and no neighbour checks. `getGivesUp` depends on timing. */
function buildMinimalModel(variant: string): MinimalModel {
  const timeouts = { ...ONE_BACKOFF.timeouts, 'program/pause': 1, 'N5/ring/join': 0 };
  const but = variant === 'stable' ? [] : ['three-strikes'];
  return minimalModel(build(variant, {}), { disabled: NO_SUSPICION, budgets: { timeouts }, but });
}
