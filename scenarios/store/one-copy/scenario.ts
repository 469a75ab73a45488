/**
 * Replication scenario. A updates an entry. The entry's node then crashes, followed by its
 * successor, which holds the first replica if there is one. Variants differ in the number of
 * copies. In the last variant only the replica crashes, just before the update.
 */
import type { Range } from '../../../sim-core/base/integers.ts';
import { ms } from '../../../sim-core/base/time.ts';
import { at, type ScriptedFault } from '../../../sim-core/kernel/script.ts';
import { crash } from '../../../sim-core/network/faults.ts';
import {
  acknowledgedUpdateLost,
  everyoneIsAnswered,
  presentEntryNotFound,
  writesDoNotWait,
} from '../../../sim-core/protocols/store/hive-claims.ts';
import { hiveClient, hiveNode } from '../../../sim-core/protocols/store/index.ts';
import { errands } from '../../../sim-core/protocols/store/programs/errands.ts';
import type { Built, Parameters, Scenario } from '../../../sim-core/run/scenario.ts';
import { calmConnections, claimsOf, lookUp, prose } from '../../vocabulary.ts';
import { within } from '../hive.ts';
import { lesson } from './lesson.ts';
import { question } from './question.ts';

interface Way {
  readonly replication: number;
  /** Delay before A's update. `reads` is the delay between the reply and A's read. */
  readonly writes: Range;
  readonly reads: (gap: number) => Range;
  readonly crashes: (gap: number) => readonly ScriptedFault[];
  /** Time from the first crash to the end of the run, in milliseconds. */
  readonly duration: (gap: number) => number;
}

const FIRST = 100;

const bothDie: Omit<Way, 'replication'> = {
  writes: within(0, 30),
  reads: (gap) => within(gap + 400, gap + 400),
  crashes: (gap) => [at(ms(FIRST), crash('N1')), at(ms(FIRST + gap), crash('N2'))],
  duration: (gap) => gap + 500,
};

const WAYS: Readonly<Record<string, Way>> = {
  'two-copies': { replication: 2, ...bothDie },
  'one-copy': { replication: 1, ...bothDie },
  'four-copies': { replication: 4, ...bothDie },
  'replica-down': {
    replication: 2,
    writes: within(FIRST + 5, FIRST + 15),
    reads: () => within(20, 20),
    crashes: () => [at(ms(FIRST), crash('N2'))],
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
  whyNoSmallest: prose`It depends on a fault script and on timing: two nodes crash, and the others
    detect the first crash before the second.`,
};

function build(variant: string, parameters: Parameters): Built {
  const way = lookUp(WAYS, variant);
  const gap = parameters['gap'] ?? 200;
  const stabilization = { least: ms(50), most: ms(50) };
  const { replication } = way;
  const hive = { founders: ['N1', 'N2', 'N3', 'N4'], ids, contents, stabilization, replication };
  const program = errands([
    { after: way.writes, request: { type: 'update', alias: 'car', content: 'sedan' } },
    { after: way.reads(gap), request: { type: 'get', alias: 'car' } },
  ]);
  const patience = { timeout: ms(500), attempts: 20, backoff: within(20, 40) };
  return {
    nodes: [
      hiveClient('A', program, { nodes: ['N4', 'N3'], ...patience }),
      ...hive.founders.map((name) => hiveNode(name, hive)),
    ],
    network: calmConnections,
    script: way.crashes(gap),
    claims: claimsOf(lesson, variant, [
      presentEntryNotFound(contents),
      acknowledgedUpdateLost(contents),
      writesDoNotWait(),
      everyoneIsAnswered({ A: 2 }),
    ]),
    ends: ms(FIRST + way.duration(gap)),
  };
}
