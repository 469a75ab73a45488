/**
 * Scenario: the connection between the Master and A is reset while SYNC 3 is in flight. The
 * variants differ in how the Master handles the missing reply.
 */
import { ratio } from '../../../sim-core/base/integers.ts';
import { ms } from '../../../sim-core/base/time.ts';
import { when, type ScriptedFault } from '../../../sim-core/kernel/script.ts';
import { MASTER, ring, type RingOptions } from '../../../sim-core/protocols/ring/index.ts';
import {
  masterBelievesAllIsWell,
  memberStandsForEver,
  theResizeBegins,
  theRingResumes,
} from '../../../sim-core/protocols/ring/progress-claims.ts';
import type { Built, Scenario, Smallest } from '../../../sim-core/run/scenario.ts';
import { claimsOf, inStates, lookUp, within } from '../../vocabulary.ts';
import { CONNECTIONS, D_JOINS, D_JOINS_A, JOBS, NO_SUSPICION, syncToA } from '../four-members.ts';
import { lesson } from './lesson.ts';
import { question } from './question.ts';

const WAYS: Readonly<Record<string, Partial<RingOptions>>> = {
  'as-written': {},
  'the-advice': { waitsIn: [1, 2] },
  repeated: { repairs: {} },
};

const breaks: ScriptedFault = when(
  syncToA(3),
  { type: 'reset', between: [MASTER, 'A'] },
  { chance: ratio(1, 2) },
);

/** Drops the second SYNC 3, whenever it is sent. */
const loseItAgain = {
  do: 'when',
  when: { ...syncToA(3), nth: 2 },
  fault: { type: 'reset', between: [MASTER, 'A'] },
} as const;

export const scenario: Scenario = {
  lesson,
  question,
  solution: { seed: 1, change: loseItAgain },
  build,
  smallest,
};

function build(variant: string): Built {
  const way = lookUp(WAYS, variant);
  return {
    nodes: ring({ ...D_JOINS, ...way, resize: within(300, 700) }),
    network: CONNECTIONS,
    script: [breaks],
    claims: claimsOf(lesson, variant, [
      memberStandsForEver(),
      masterBelievesAllIsWell(),
      theRingResumes(JOBS),
      theResizeBegins(),
    ]),
    ends: ms(7000),
  };
}

/**
 * The connection is reset at any moment after SYNC 3. The Master resends it only when nothing else
 * can happen.
 */
function smallest(variant: string): Smallest {
  return inStates(build(variant), {
    nodes: ring({ ...D_JOINS_A, ...WAYS[variant] }),
    script: [when(syncToA(3), { type: 'reset', between: [MASTER, 'A'] })],
    disabled: NO_SUSPICION,
    whenIdle: ['master/again'],
  });
}
