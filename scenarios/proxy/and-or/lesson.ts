/** Six conditions, all accepted; three of them make every message fail. */
import {
  EVERY_MESSAGE_FAILS,
  HANDLER_IS_CALLED,
} from '../../../sim-core/protocols/maro/batch-claim-words.ts';
import { WORK_IS_DONE } from '../../../sim-core/protocols/maro/call-claim-words.ts';
import { breaks, holds, prose, type Lesson } from '../../vocabulary.ts';
import { CONDITION } from '../condition.ts';
import { COMMUNICATION } from '../documents.ts';

export const lesson: Lesson = {
  id: 'proxy/and-or',
  title: 'Six rules in one table',
  alsoCalled: ['fail late', 'late validation', 'poison rule', 'One wrong rule breaks the others'],
  theme: 'gathering',
  question: prose`Six rules say when a process should act, and three of them name a single worker.
    Which of the rules work?`,
  source: { document: COMMUNICATION, where: 'Conditional Event Register Table' },
  text: [
    prose`In MARO, a toolkit for simulations with several processes, a table says on which messages
      a process should act. The document shows six conditions: a number of messages, a percentage,
      an \`AND\`, an \`OR\`, one within the other, and a simple one. Here all six are in one table,
      exactly as printed. Three of them wait for single workers, such as \`worker_01:update:2\`: two
      updates from worker_01.`,
    prose`The table accepts all six. When the first message arrives, it looks up how many processes
      there are of the type \`worker_01\`. There is no such type, only the type \`worker\`, and that
      is a \`KeyError\`. **One wrong rule is enough: the check fails for all rules, at every
      message.** So no rule works.`,
    prose`The document promises “the longest-prefix matching”: a rule gets the messages of all
      senders whose names begin with its source, and if several rules fit, the longest source wins.
      If it were built like that, the rules for single workers would work. The two rules for every
      \`worker\` would get what is left, which is nothing here.`,
  ],
  footnote: prose`Here the program catches the error, and goes on. In the original, its loop ends at
    the first one (\`proxy/distributed-worker\`). Which rule wins if several fit is our reading: the
    document has no example.`,
  advice: prose`Refuse a wrong rule when it is registered, not when it is used.`,
  isOurAdvice: true,
  challenge: prose`With *as built, v0.3*, type a condition that works.`,
  goal: {
    variant: 'built',
    by: 'text',
    keeps: ['every-message-fails', 'handler-is-called'],
    why: prose`It names types of processes, not single processes. Neither the document nor the table
      says that this is needed.`,
  },
  seed: 1,
  parameters: [CONDITION],
  picture: { messages: ['rollout', 'update'] },
  claims: [EVERY_MESSAGE_FAILS, HANDLER_IS_CALLED, WORK_IS_DONE],
  variants: [
    {
      id: 'built',
      title: 'as built, v0.3',
      ends: 'none works',
      expect: { 'every-message-fails': breaks, 'handler-is-called': breaks, 'work-is-done': holds },
      story: [
        {
          when: { violated: 'every-message-fails' },
          text: prose`The first message is a rollout, and there is a correct rule for it. But the
            check fails, because another rule names \`worker_01\`.`,
        },
        {
          when: { kind: 'fact', type: 'noticed', nth: 4 },
          text: 'The same happens with every message.',
        },
      ],
    },
    {
      id: 'documented',
      title: 'as documented',
      ends: 'rules for one worker work',
      expect: { 'every-message-fails': holds, 'handler-is-called': holds, 'work-is-done': holds },
      story: [
        {
          when: { kind: 'begin', type: 'combined_event_or' },
          text: 'worker_03 has sent an update, and one is enough for this rule.',
        },
      ],
    },
  ],
};
