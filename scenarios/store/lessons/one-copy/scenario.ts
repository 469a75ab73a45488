/**
 * Replication scenario. A updates an entry. The node that owns the entry then crashes, followed by
 * the next node in the ring, which holds the first replica if there are replicas. Variants differ
 * in the number of copies. In the last variant only the replica crashes, just before the update.
 */
import type { Range } from '../../../../sim-core/base/random/integers.ts';
import { ms } from '../../../../sim-core/base/time.ts';
import { at, type ScriptedFault } from '../../../../sim-core/kernel/schedule/script.ts';
import { crash } from '../../../../sim-core/network/faults.ts';
import {
  acknowledgedUpdateLost,
  everyoneIsAnswered,
  presentEntryNotFound,
  writesDoNotWait,
} from '../../protocol/claims/hive-claims.ts';
import { hiveClient, hiveNode } from '../../protocol/index.ts';
import { scriptedCalls } from '../../protocol/programs/scripted-calls.ts';
import type { Cluster, Parameters, Scenario } from '../../../../sim-core/lesson/scenario.ts';
import { reliableNetwork, selectClaims, lookUp, prose } from '../../../shared/vocabulary.ts';
import { within } from '../hive.ts';
import { lesson } from './lesson.ts';
import { question } from './question.ts';

interface VariantConfig {
  readonly replication: number;
  /** Delay before A's update. `reads` is the delay between the reply and A's read. */
  readonly writes: Range;
  readonly reads: (gap: number) => Range;
  readonly crashes: (gap: number) => readonly ScriptedFault[];
  /** Time from the first crash to the end of the run, in milliseconds. */
  readonly duration: (gap: number) => number;
}

const FIRST_CRASH_MS = 100;

const bothCrash: Omit<VariantConfig, 'replication'> = {
  writes: within(0, 30),
  reads: (gap) => within(gap + 400, gap + 400),
  crashes: (gap) => [
    at(ms(FIRST_CRASH_MS), crash('N1')),
    at(ms(FIRST_CRASH_MS + gap), crash('N2')),
  ],
  duration: (gap) => gap + 500,
};

const VARIANTS: Readonly<Record<string, VariantConfig>> = {
  'two-copies': { replication: 2, ...bothCrash },
  'one-copy': { replication: 1, ...bothCrash },
  'four-copies': { replication: 4, ...bothCrash },
  'replica-down': {
    replication: 2,
    writes: within(FIRST_CRASH_MS + 5, FIRST_CRASH_MS + 15),
    reads: () => within(20, 20),
    crashes: () => [at(ms(FIRST_CRASH_MS), crash('N2'))],
    duration: () => 400,
  },
};

const contents = { car: 'roadster' };

/** `car` has id 63,993, so N1 owns it. Its replicas go to N2, N3 and N4, in that order. */
const ids = { N1: 10_000, N2: 25_000, N3: 40_000, N4: 55_000 };

export const scenario: Scenario = {
  lesson,
  question,
  build,
  whyNoModel: prose`It depends on a fault script and on timing: two nodes crash, and the others
    detect the first crash before the second.`,
};

function build(variant: string, parameters: Parameters): Cluster {
  const config = lookUp(VARIANTS, variant);
  const gap = parameters['gap'] ?? 200;
  const stabilization = { least: ms(50), most: ms(50) };
  const { replication } = config;
  // A restarted node must not serve its old copy while it fetches the newer one.
  const migration = replication > 1 ? 'join, refuse, pull' : 'join, then pull';
  const hive = {
    founders: ['N1', 'N2', 'N3', 'N4'],
    ids,
    contents,
    stabilization,
    replication,
    migration,
  } as const;
  const program = scriptedCalls([
    { after: config.writes, request: { type: 'update', alias: 'car', content: 'sedan' } },
    { after: config.reads(gap), request: { type: 'get', alias: 'car' } },
  ]);
  const retries = { timeout: ms(500), attempts: 20, backoff: within(20, 40) };
  return {
    nodes: [
      hiveClient('A', program, { nodes: ['N4', 'N3'], ...retries }),
      ...hive.founders.map((name) => hiveNode(name, hive)),
    ],
    network: reliableNetwork,
    script: config.crashes(gap),
    claims: selectClaims(lesson, variant, [
      presentEntryNotFound(contents),
      acknowledgedUpdateLost(contents),
      writesDoNotWait(),
      everyoneIsAnswered({ A: 2 }),
    ]),
    ends: ms(FIRST_CRASH_MS + config.duration(gap)),
  };
}
