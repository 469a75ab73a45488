/** Scenario: two processes, a Redis lock and a file. The variants differ in their fencing. */
import { ratio } from '../../../sim-core/base/integers.ts';
import { ms, type Micros } from '../../../sim-core/base/time.ts';
import { when, type ScriptedFault } from '../../../sim-core/kernel/script.ts';
import { crash, pause, resume, THAT_NODE } from '../../../sim-core/network/faults.ts';
import {
  anUpdateIsWritten,
  deadOwnerBlocks,
  tokenGrows,
  olderTokenAfterNewer,
  updateLost,
} from '../../../sim-core/protocols/lease/claims.ts';
import {
  leaseHolder,
  storageServer,
  type Checks,
  type Holding,
} from '../../../sim-core/protocols/lease/index.ts';
import { redisServer } from '../../../sim-core/protocols/redis/index.ts';
import type { Built, Parameters, Scenario } from '../../../sim-core/run/scenario.ts';
import { calmConnections, claimsOf, inStates, lookUp, within } from '../../vocabulary.ts';
import { lesson } from './lesson.ts';
import { question } from './question.ts';

interface Way {
  readonly numbered: Holding['numbered'];
  readonly checks: Checks;
}

const WAYS: Readonly<Record<string, Way>> = {
  lease: { numbered: 'no', checks: 'nothing' },
  'no-lease': { numbered: 'no', checks: 'nothing' },
  'second-command': { numbered: 'in a second command', checks: 'reads and writes' },
  'writes-checked': { numbered: 'with the lock', checks: 'writes' },
  'all-checked': { numbered: 'with the lock', checks: 'reads and writes' },
};

const HAS_IT = { kind: 'fact', type: 'holds' } as const;

/** Pauses a holder for longer than its lease, either immediately or while it works. */
const pauses = (after: Micros): readonly ScriptedFault[] => [
  when(HAS_IT, pause(THAT_NODE), { chance: ratio(1, 2), after }),
  when({ kind: 'pause' }, resume(THAT_NODE), { after: ms(130) }),
];

export const scenario: Scenario = {
  lesson,
  question,
  build: (variant, parameters) => build(variant, parameters, variant === 'no-lease' ? 2 : 1),
  // The lease may expire at any moment, which is equivalent to a pause. A rejected process retries
  // only when nothing else can happen.
  smallest: (variant) =>
    variant === 'no-lease'
      ? inStates(build(variant, {}, 1), {
          script: [when(HAS_IT, crash(THAT_NODE))],
          budgets: { timeouts: { 'program/again': 2 } },
          but: ['dead-owner-blocks'],
        })
      : {
          ...build(variant, { lease: 100 }, 1),
          script: [],
          disabled: [],
          whenIdle: ['program/again'],
          // A reply affects only its receiver, so pausing before a message is equivalent to pausing
          // while it is in flight.
          eager: [
            'Redis>A',
            'Redis>B',
            'file>A',
            'file>B',
            'program/rest',
            'program/work',
            'program/moment',
          ],
        },
};

function build(variant: string, { lease = 100 }: Parameters, turns: number): Built {
  const way = lookUp(WAYS, variant);
  const { numbered, checks } = way;
  const isLasting = variant === 'no-lease';
  const options = {
    redis: 'Redis',
    storage: 'file',
    turns,
    numbered,
    lease: isLasting ? null : lease,
  };
  const pace = {
    rest: within(0, 40),
    again: within(10, 20),
    work: within(10, 30),
    moment: within(1, 2),
  };
  return {
    nodes: [
      leaseHolder('A', options, pace),
      redisServer('Redis'),
      storageServer('file', checks),
      leaseHolder('B', options, pace),
    ],
    network: calmConnections,
    script: isLasting
      ? [when({ ...HAS_IT, nth: 2 }, crash(THAT_NODE), { after: ms(5) })]
      : pauses(numbered === 'in a second command' ? 0 : ms(5)),
    claims: claimsOf(lesson, variant, [
      updateLost(),
      olderTokenAfterNewer(),
      deadOwnerBlocks(),
      tokenGrows(),
      anUpdateIsWritten(),
    ]),
    ends: ms(1500),
  };
}
