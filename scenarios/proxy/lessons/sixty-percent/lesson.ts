/** Lesson: rounding 60% of four workers, and of one. */
import {
  FIRES_TOO_EARLY,
  HIDES_WHAT_STANDS_AFTER_IT,
  NEVER_FIRES,
} from '../../protocol/claims/batch-claim-words.ts';
import { WORK_IS_DONE } from '../../protocol/claims/call-claim-words.ts';
import { breaks, holds, prose, type Lesson } from '../../../shared/vocabulary.ts';
import { CONDITION, FIRST_RULE } from '../condition.ts';
import { COMMUNICATION } from '../documents.ts';

const allHold = { 'fires-too-early': holds, 'never-fires': holds, 'work-is-done': holds };

export const lesson: Lesson = {
  id: 'proxy/sixty-percent',
  title: 'When 60% of workers have replied',
  concept: 'Quorum size',
  alsoCalled: ['quorum', 'rounding', 'off by one', 'k of n', 'When 60 % have answered'],
  theme: 'gathering',
  level: 'beginner',
  setting: prose`The master asks each of its workers for one update and queues the replies. Whenever
    the queue holds a quorum, the master removes those replies and acts on them by calling a
    handler.`,
  explanation: prose`A quorum of more than half can be reached only once, because any two such
    groups share a member. Rounding the size down can make it half or less, so that two disjoint
    groups both qualify. It can even make the size zero.`,
  reading: {
    title: 'etcd, FAQ: Why an odd number of cluster members?',
    url: 'https://github.com/etcd-io/website/blob/000225b3e8683521977fa47c880cffe3055a52ff/content/en/docs/v3.5/faq.md',
  },
  fix: {
    variant: 'rounded-up',
    text: prose`The quorum is now rounded up, so 60% of four workers is three. That is a majority,
      so the remaining reply cannot form a second quorum.`,
  },
  question: prose`The master acts when 60% of its workers have replied, and each worker replies
    once. How many times does the master act?`,
  source: { document: COMMUNICATION, where: 'Conditional Event Register Table' },
  text: [
    prose`In MARO, a handler is called when its condition is met. \`worker:update:60%\` means an
      \`update\` from 60% of the workers, so that a slow one does not hold up the others. A table
      stores the messages, converts the percentage to a number, and compares it with the number of
      messages that have arrived.`,
    prose`60% of four is 2.4, and **the table rounds that down** to two. So the handler is called
      when only half of the workers have replied. The other two replies form the next batch, so the
      handler is called again. With one worker, 60% is 0.6, which rounds down to 0. A handler is
      never called with 0 messages, so this handler is never called at all.`,
    prose`In an \`OR\` condition, a part that needs 0 messages does even more harm: that part is
      always met, so the table never checks the other part. And if a condition requires more
      messages than there are workers, the table silently lowers the number. With two workers,
      \`worker:update:10\` is met by two updates.`,
  ],
  footnote: prose`Rounding up is our fix and not a MARO option. The number of workers is read when
    the table is created. If three of five crash, 60% is still three.`,
  advice: prose`Test a rule with one worker, and with none.`,
  isOurAdvice: true,
  challenge: prose`In the variant *quorum rounded down (as built)*, choose a number of workers for
    which rounding does no harm.`,
  goal: {
    variant: 'rounded-down',
    by: { workers: [5, 10] },
    keeps: ['fires-too-early', 'never-fires'],
    why: prose`60% of five and 60% of ten are whole numbers. A test with five workers misses the
      bug, which appears with eight workers.`,
  },
  seed: 1,
  parameters: [
    CONDITION,
    {
      name: 'workers',
      title: 'Workers (unless set by the variant)',
      unit: 'workers',
      least: 1,
      most: 10,
      usual: 4,
    },
  ],
  picture: { holds: [FIRST_RULE] },
  claims: [FIRES_TOO_EARLY, NEVER_FIRES, HIDES_WHAT_STANDS_AFTER_IT, WORK_IS_DONE],
  variants: [
    {
      id: 'rounded-down',
      title: 'quorum rounded down (as built)',
      kind: 'buggy',
      rule: 'The quorum is 60% of the workers, truncated to a whole number.',
      ends: 'acts twice, with half',
      expect: { ...allHold, 'fires-too-early': breaks },
      story: [
        {
          when: { violated: 'fires-too-early' },
          text: prose`Fewer than 60% of the workers have replied, but the handler is called because
            the number is rounded down.`,
          label: '60% is rounded down: too few',
          looksBeyond: true,
        },
        {
          when: {
            kind: 'deliver',
            node: 'master',
            type: 'update',
            after: { kind: 'begin', type: 'on_update' },
          },
          // With five or more workers, the first call may have been correct.
          unless: { kind: 'send', node: 'worker_5' },
          text: '{peer}’s update arrives, but the handler has already been called without it.',
          label: 'This update missed the batch',
        },
        {
          when: { kind: 'begin', type: 'on_update', nth: 2 },
          text: 'More workers have replied, and the handler is called again.',
          label: 'The handler runs again',
        },
      ],
      otherwise: 'Here rounding down does not make the handler act too early.',
    },
    {
      id: 'one-worker',
      title: 'rounded down, one worker',
      kind: 'buggy',
      rule: prose`The quorum is 60% of the workers, truncated to a whole number, and an empty batch
        triggers no action.`,
      ends: 'never acts',
      expect: { ...allHold, 'never-fires': breaks },
      story: [
        {
          when: { violated: 'never-fires' },
          text: prose`{node}, the only worker, has replied, but 60% of one rounds down to 0, and the
            handler is never called with 0 messages.`,
          label: '60% of 1 rounds down to 0',
          looksBeyond: true,
        },
      ],
    },
    {
      id: 'rounded-up',
      title: 'quorum rounded up',
      kind: 'fixed',
      rule: 'The quorum is 60% of the workers, rounded up to a whole number.',
      ends: 'acts once, with three',
      expect: allHold,
      story: [
        {
          when: { kind: 'deliver', node: 'master', type: 'update', nth: 2 },
          unless: { kind: 'begin', type: 'on_update' },
          text: prose`{peer}’s reply is the second, and the master acts only if two workers are at
            least 60%.`,
          label: 'Second reply is queued',
        },
        {
          when: { kind: 'begin', type: 'on_update' },
          text: 'At least 60% of the workers have now replied, and the handler is called.',
          label: 'At least 60% have replied',
        },
        {
          when: {
            kind: 'deliver',
            node: 'master',
            type: 'update',
            after: { kind: 'begin', type: 'on_update' },
          },
          text: '{peer}’s reply arrives, but too few workers remain to form a second quorum.',
          label: 'Too few for a second quorum',
          looksBeyond: true,
        },
      ],
    },
    {
      id: 'all',
      title: 'wait for all workers',
      kind: 'correct',
      rule: 'The quorum is 100% of the workers.',
      ends: 'waits for the slowest',
      expect: allHold,
      story: [
        {
          when: { kind: 'begin', type: 'on_update' },
          text: 'The slowest worker has replied, and the handler is called.',
          label: 'All have replied',
        },
      ],
    },
    {
      id: 'zero-first',
      title: 'an OR whose first count is 0',
      kind: 'buggy',
      rule: prose`The quorum is alarms from 10% of the workers, rounded down, or else updates from
        all; only the first part that is met is used, and an empty batch triggers no action.`,
      ends: 'never acts',
      expect: {
        ...allHold,
        'never-fires': breaks,
        'hides-what-stands-after-it': breaks,
      },
      story: [
        {
          when: { kind: 'begin', type: 'work' },
          text: prose`The master should act when 10% of the workers send an \`alarm\`, or when all
            have sent an \`update\`, but with fewer than ten workers, 10% rounds down to 0.`,
          label: 'OR rule: 10% rounds down',
        },
        {
          when: { violated: 'hides-what-stands-after-it' },
          text: prose`All workers have sent their updates, but the master uses only the first part
            that is met: the alarm part, which needs 0 messages.`,
          label: 'All replied, but no handler',
          looksBeyond: true,
        },
      ],
    },
    {
      id: 'ten-of-two',
      title: 'quorum capped at the worker count',
      kind: 'buggy',
      rule: 'The quorum is set to ten replies, but the library caps it at the number of workers.',
      ends: 'acts with two',
      expect: { ...allHold, 'fires-too-early': breaks },
      story: [
        {
          when: { kind: 'begin', type: 'on_update' },
          text: prose`The condition requires ten updates, but the handler is called with two because
            there are only two workers.`,
          label: '10 is capped at 2',
        },
      ],
    },
  ],
};
