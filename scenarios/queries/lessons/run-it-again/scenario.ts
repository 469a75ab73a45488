/**
 * Scenario in which five users in two processes want the same result. It measures the database time
 * used.
 */
import { assert } from '../../../../sim-core/base/assert.ts';
import { seconds } from '../../../../sim-core/base/time.ts';
import {
  aResultIsThere,
  databaseSeconds,
  paidTwice,
  waitsForEver,
} from '../../protocol/claims/claims.ts';
import { flowMachineOf2018, query } from '../../protocol/index.ts';
import { postgres } from '../../protocol/postgres/index.ts';
import type { Cluster, Scenario, MinimalModel } from '../../../../sim-core/lesson/scenario.ts';
import { selectClaims, minimalModel, within } from '../../../shared/vocabulary.ts';
import { DATABASE, flowKit, forSeconds, LAN, step } from '../flowkit.ts';
import { lesson } from './lesson.ts';
import { question } from './question.ts';

/** User names by process. */
type People = Readonly<Record<string, readonly string[]>>;

const PEOPLE: People = { A: ['user1', 'user2', 'user3'], B: ['user4', 'user5'] };
const TAKES = forSeconds(5);

export const scenario: Scenario = {
  lesson,
  question,
  build: (variant) => buildCluster(variant, PEOPLE),
  minimalModel: buildMinimalModel,
};

function buildCluster(variant: string, usersByProcess: People): Cluster {
  return {
    nodes:
      variant === 'state-machine'
        ? withRegistry(usersByProcess)
        : withLocks(variant, usersByProcess),
    network: LAN,
    script: [],
    claims: selectClaims(lesson, variant, [paidTwice(), waitsForEver(), aResultIsThere()]),
    measures: [databaseSeconds(DATABASE)],
    ends: seconds(30),
  };
}

/** Minimal model with one user per process. A user polls only when nothing else can happen. */
function buildMinimalModel(variant: string): MinimalModel {
  return minimalModel(buildCluster(variant, { A: ['user1'], B: ['user4'] }), {
    whenIdle: ['user1/poll', 'user4/poll', 'job/poll', 'job/poll2'],
  });
}

function withLocks(variant: string, usersByProcess: People) {
  assert(
    variant === 'no-lock' || variant === 'rlock',
    `${variant} is a variant with in-process locks`,
  );
  const by = variant === 'rlock' ? ('an RLock' as const) : null;
  const options = {
    by,
    looksAgain: true,
    query: 'Q',
    takes: query(TAKES).takes,
    database: DATABASE,
  };
  const machines = Object.entries(usersByProcess).map(([name, people]) =>
    flowMachineOf2018(name, {
      ...options,
      users: Object.fromEntries(people.map((user) => [user, within(0, 3000)])),
    }),
  );
  return [...machines, postgres(DATABASE)];
}

function withRegistry(usersByProcess: People) {
  const queries = { Q: query(TAKES) };
  const machines = Object.entries(usersByProcess).map(([name, people]) => {
    const users = people.map((user) => [user, [step('store', 'Q', 0, 3000), step('get', 'Q', 5)]]);
    return [name, { queries, users: Object.fromEntries(users) }] as const;
  });
  return flowKit(Object.fromEntries(machines));
}
