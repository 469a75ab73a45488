/** Scenario: two processes, a Redis lock and a file. The variants differ in their fencing. */
import { ratio } from '../../../../sim-core/base/random/integers.ts';
import { ms, type Micros } from '../../../../sim-core/base/time.ts';
import { when, type ScriptedFault } from '../../../../sim-core/kernel/schedule/script.ts';
import { crash, pause, resume, THAT_NODE } from '../../../../sim-core/network/faults.ts';
import type { CommentedOptions } from '../../../../sim-core/run/live/captions/commentator.ts';
import { LeaseCommentator } from '../../live/lease.ts';
import { readLeaseRows } from '../../live/rows.ts';
import {
  anUpdateIsWritten,
  deadOwnerBlocks,
  tokenGrows,
  olderTokenAfterNewer,
  updateLost,
} from '../../protocol/lease/claims/claims.ts';
import {
  leaseHolder,
  storageServer,
  type TokenChecks,
  type HolderConfig,
} from '../../protocol/lease/index.ts';
import { redisServer } from '../../../shared/redis/index.ts';
import type { Cluster, Parameters, Scenario } from '../../../../sim-core/lesson/scenario.ts';
import {
  reliableNetwork,
  selectClaims,
  minimalModel,
  lookUp,
  within,
} from '../../../shared/vocabulary.ts';
import { lesson } from './lesson.ts';
import { question } from './question.ts';

interface VariantConfig {
  readonly numbered: HolderConfig['numbered'];
  readonly checks: TokenChecks;
}

const VARIANTS: Readonly<Record<string, VariantConfig>> = {
  lease: { numbered: 'no', checks: 'nothing' },
  'no-lease': { numbered: 'no', checks: 'nothing' },
  'second-command': { numbered: 'in a second command', checks: 'reads and writes' },
  'writes-checked': { numbered: 'with the lock', checks: 'writes' },
  'all-checked': { numbered: 'with the lock', checks: 'reads and writes' },
};

const ACQUIRED = { kind: 'fact', type: 'holds' } as const;

/** Pauses a holder for longer than its lease, either immediately or while it works. */
const pauses = (after: Micros): readonly ScriptedFault[] => [
  when(ACQUIRED, pause(THAT_NODE), { chance: ratio(1, 2), after }),
  when({ kind: 'pause' }, resume(THAT_NODE), { after: ms(130) }),
  // A user's earlier pause uses up that trigger, and the holder must still resume.
  when(ACQUIRED, resume(THAT_NODE), { after: ms(500) }),
];

export const scenario: Scenario = {
  lesson,
  question,
  build: (variant, parameters) => build(variant, parameters, variant === 'no-lease' ? 2 : 1),
  // The lease may expire at any moment, which is equivalent to a pause. A rejected process retries
  // only when nothing else can happen.
  minimalModel: (variant) =>
    variant === 'no-lease'
      ? minimalModel(build(variant, {}, 1), {
          script: [when(ACQUIRED, crash(THAT_NODE))],
          budgets: { timeouts: { 'program/again': 2 } },
          but: ['dead-owner-blocks'],
        })
      : {
          ...build(variant, { lease: 100 }, 1),
          script: [],
          disabled: [],
          whenIdle: ['program/again'],
          // These events need no interleaving. A reply affects only its receiver, and a pause
          // before sending a message is equivalent to a delay of that message.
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

function build(variant: string, { lease = 100 }: Parameters, turns: number): Cluster {
  const config = lookUp(VARIANTS, variant);
  const { numbered, checks } = config;
  const neverExpires = variant === 'no-lease';
  const options = {
    redis: 'Redis',
    storage: 'file',
    turns,
    numbered,
    lease: neverExpires ? null : lease,
  };
  const timings = {
    rest: within(0, 40),
    again: within(10, 20),
    work: within(10, 30),
    moment: within(1, 2),
  };
  const live: CommentedOptions = {
    comment: () => new LeaseCommentator(options.lease),
    read: readLeaseRows,
  };
  return {
    nodes: [
      leaseHolder('A', options, timings),
      redisServer('Redis'),
      storageServer('file', checks),
      leaseHolder('B', options, timings),
    ],
    network: reliableNetwork,
    script: neverExpires
      ? [when({ ...ACQUIRED, nth: 2 }, crash(THAT_NODE), { after: ms(5) })]
      : pauses(numbered === 'in a second command' ? 0 : ms(5)),
    claims: selectClaims(lesson, variant, [
      updateLost(),
      olderTokenAfterNewer(),
      deadOwnerBlocks(),
      tokenGrows(),
      anUpdateIsWritten(),
    ]),
    ends: ms(1500),
    live,
  };
}
