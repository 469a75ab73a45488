/** Lesson: the table accepts six conditions, and three of them make every message fail. */
import { EVERY_MESSAGE_FAILS, HANDLER_IS_CALLED } from '../../protocol/claims/batch-claim-words.ts';
import { WORK_IS_DONE } from '../../protocol/claims/call-claim-words.ts';
import { breaks, holds, prose, type Lesson } from '../../../shared/vocabulary.ts';
import { CONDITION } from '../condition.ts';
import { COMMUNICATION } from '../documents.ts';

export const lesson: Lesson = {
  id: 'proxy/and-or',
  title: 'Six rules in one table',
  concept: 'Fail-fast validation',
  alsoCalled: ['fail late', 'late validation', 'poison rule', 'One wrong rule breaks the others'],
  theme: 'gathering',
  level: 'intermediate',
  setting: prose`The master and four workers send messages to the learner, which has six rules for
    when to act. Three rules name a type of process, such as \`worker\`, and three name a single
    process, such as \`worker_01\`.`,
  explanation: prose`Configuration that is checked only when it is used fails far from the
    mistake, and one bad entry can break the valid ones that share its code path. A fail-fast
    system rejects the bad entry when it is added.`,
  reading: {
    title: 'Wikipedia, Fail-fast system',
    url: 'https://en.wikipedia.org/wiki/Fail-fast?oldid=858082148',
  },
  fix: {
    variant: 'documented',
    text: prose`The learner now supports every rule that it accepts: a rule may name a single
      worker, so nothing throws. Rejecting such rules when they are added would also protect the
      others.`,
  },
  question: prose`Six rules say when a process should act, and three of them name a single worker.
    Which of the rules work?`,
  source: { document: COMMUNICATION, where: 'Conditional Event Register Table' },
  text: [
    prose`In MARO, a toolkit for multi-process simulations, a table lists the messages that a
      process should act on. The documentation shows six conditions: a message count, a percentage,
      an \`AND\`, an \`OR\`, a nested combination and a simple one. Here all six are rules in one
      table, exactly as printed. Three of them wait for individual workers. For example,
      \`worker_01:update:2\` means two updates from worker_01.`,
    prose`The table accepts all six. When the first message arrives, the table looks up the number
      of processes of type \`worker_01\`. That type does not exist (the type is \`worker\`), so the
      lookup raises a \`KeyError\`. **One invalid rule makes the check fail for all rules, on every
      message.** So no rule works.`,
    prose`The documentation promises “the longest-prefix matching”: a rule gets the messages of all
      senders whose names start with the rule’s first field, its *source*. If several rules match,
      the longest source wins. With that implementation, the rules for individual workers would
      work. The two rules for any \`worker\` would get the remaining messages, of which there are
      none here.`,
  ],
  footnote: prose`Here the program catches the error and continues. In MARO, the loop stops at the
    first error (see the lesson \`proxy/distributed-worker\`). The choice between several matching
    rules is our interpretation, because the documentation has no example.`,
  advice: prose`Reject an invalid rule when it is registered, not when it is used.`,
  isOurAdvice: true,
  challenge: 'In the variant *late validation (as built)*, type a condition that works.',
  goal: {
    variant: 'built',
    by: 'text',
    keeps: ['every-message-fails', 'handler-is-called'],
    why: prose`The condition names process types, not individual processes. Neither the
      documentation nor the table says that this is required.`,
  },
  seed: 1,
  parameters: [CONDITION],
  picture: {
    holds: [
      { name: 'rule 3', part: 'table', path: ['events', '2', 'condition', 'parts', '0', 'unit'] },
    ],
  },
  claims: [EVERY_MESSAGE_FAILS, HANDLER_IS_CALLED, WORK_IS_DONE],
  variants: [
    {
      id: 'built',
      title: 'late validation (as built)',
      kind: 'buggy',
      rule: prose`On each message, one function evaluates all six rules before any action runs, and
        it throws if a name is not a type; the learner logs the error and reads on.`,
      ends: 'no rule works',
      expect: { 'every-message-fails': breaks, 'handler-is-called': breaks, 'work-is-done': holds },
      story: [
        {
          when: { violated: 'every-message-fails' },
          text: prose`The learner gets its first message, and the check fails because a rule names
            \`worker_01\`, which is not a type.`,
          label: 'One invalid rule throws',
        },
        {
          when: { kind: 'fact', type: 'noticed', data: { value: 'KeyError' }, nth: 2 },
          text: 'The next message raises the same `KeyError`, so no rule is applied to it.',
          label: 'The same error again',
        },
        {
          when: { kind: 'fact', type: 'noticed', nth: 5 },
          text: 'The check fails in the same way for every message.',
          label: 'The valid rules never fire',
          looksBeyond: true,
        },
      ],
    },
    {
      id: 'documented',
      title: 'prefix matching (as documented)',
      kind: 'fixed',
      rule: prose`On each message, one function evaluates all six rules, and a name may be a type
        or any prefix of a sender’s name.`,
      ends: 'rules for one worker work',
      expect: { 'every-message-fails': holds, 'handler-is-called': holds, 'work-is-done': holds },
      story: [
        {
          when: { kind: 'begin', type: 'rollout_event' },
          text: 'The master’s rollout meets its rule, and the learner acts on it.',
          label: 'The rollout rule fires',
        },
        {
          when: { kind: 'begin', type: 'combined_event_or' },
          text: 'worker_03 has sent an update, which is enough for this rule.',
          label: 'worker_03’s rule fires',
        },
        {
          when: { kind: 'begin', type: 'combined_event_and' },
          text: prose`worker_01 has sent two updates and worker_02 three, which meets a rule that
            names both of them.`,
          label: 'A two-worker rule fires',
        },
      ],
    },
  ],
};
