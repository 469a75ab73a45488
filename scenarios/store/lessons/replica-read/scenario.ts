/**
 * Stale replica scenario. A updates an entry while its replica is down. The replica restarts with
 * the value on its disk, and B reads from the two nodes in turn. Variants differ in when a replica
 * may be read.
 */
import { ms } from '../../../../sim-core/base/time.ts';
import { at } from '../../../../sim-core/kernel/schedule/script.ts';
import { crash, restart } from '../../../../sim-core/network/faults.ts';
import { readsTheNewest } from '../../protocol/claims/claims.ts';
import { everyoneIsAnswered, found } from '../../protocol/claims/hive-claims.ts';
import { hiveClient, hiveNode, type ReadsReplicas } from '../../protocol/index.ts';
import { scriptedCalls } from '../../protocol/programs/scripted-calls.ts';
import type { Cluster, Parameters, Scenario } from '../../../../sim-core/lesson/scenario.ts';
import { reliableNetwork, selectClaims, drop, lookUp, prose } from '../../../shared/vocabulary.ts';
import { within } from '../hive.ts';
import { lesson } from './lesson.ts';
import { question } from './question.ts';

const READS: Readonly<Record<string, ReadsReplicas>> = {
  balanced: 'always',
  'after-restabilisation': 'once restabilised',
};

const contents = { car: 'roadster' };

/** `car` has id 63,993, so N1 owns it. Its replica is on N2. */
const ids = { N1: 10_000, N2: 30_000, N3: 50_000 };

const CRASH_AT = ms(10);
const RESTART_AT = ms(260);

export const scenario: Scenario = {
  lesson,
  question,
  solution: {
    seed: 4,
    change: { ...drop('B', 'N1', 'find_successor'), do: 'deliver', at: 280_308 },
  },
  build,
  whyNoModel: prose`It depends on a fault script: a node is down until the others give up on it,
    misses an update, and restarts.`,
};

function build(variant: string, parameters: Parameters): Cluster {
  const readsReplicas = lookUp(READS, variant);
  const pause = parameters['pause'] ?? 60;
  const hive = {
    founders: ['N1', 'N2', 'N3'],
    ids,
    contents,
    replication: 2,
    readsReplicas,
    stabilization: { least: ms(50), most: ms(50) },
    migration: readsReplicas === 'always' ? 'join, then pull' : 'join, refuse, pull',
  } as const;
  const update = { type: 'update', alias: 'car', content: 'sedan' } as const;
  const get = { type: 'get', alias: 'car' } as const;
  const client = { nodes: ['N1'], attempts: 20, backoff: within(10, 20) };
  const again = { after: within(0, pause), request: get };
  const first = { after: within(250, 350), request: get };
  return {
    nodes: [
      hiveClient('A', scriptedCalls([{ after: within(150, 160), request: update }]), client),
      ...hive.founders.map((name) => hiveNode(name, hive)),
      hiveClient('B', scriptedCalls([first, again, again]), { ...client, replicas: 2 }),
    ],
    network: reliableNetwork,
    script: [at(CRASH_AT, crash('N2')), at(RESTART_AT, restart('N2'))],
    claims: selectClaims(lesson, variant, [
      readsTheNewest(),
      found(['B']),
      everyoneIsAnswered({ A: 1, B: 3 }),
    ]),
    // B's last read may start two pauses after its first, and needs time for its reply.
    ends: ms(Math.max(650, 530 + 2 * pause)),
  };
}
