/** What arrives while a handler waits for something else. */
import { HANDLER_IS_CALLED } from '../../../sim-core/protocols/maro/batch-claim-words.ts';
import {
  ARRIVED_AND_NEVER_HANDLED,
  WAITS_FOR_EVER,
} from '../../../sim-core/protocols/maro/call-claim-words.ts';
import { holds, prose, sometimes, type Lesson } from '../../vocabulary.ts';
import { COMMUNICATION } from '../documents.ts';

const right = {
  'arrived-and-never-handled': holds,
  'waits-for-ever': holds,
  'handler-is-called': holds,
};

export const lesson: Lesson = {
  id: 'proxy/swallowed-message',
  title: 'A message while the master waits',
  alsoCalled: [
    'selective receive',
    'reentrancy',
    'nested event loop',
    'lost message',
    'A message that no one reads',
  ],
  theme: 'waiting',
  question: prose`worker_2 asks the master something while the master waits for an answer from
    worker_1. When does the master answer worker_2?`,
  source: { document: COMMUNICATION, where: 'Communication Primitives; Register Table' },
  text: [
    prose`The master reads one message after the other, and calls a handler for each. The handler
      for an \`update\` from worker_1 needs more data. So it calls \`send\`, which sends a question
      to worker_1, and waits for the answer.`,
    prose`While \`send\` waits, it reads all messages that arrive, until it finds its answer. It
      puts the others into a cache. **Only a call that asks for exactly that message would take it
      out again, and the master does not know that it is there.** So worker_2’s message has arrived,
      but is never handled, and worker_2 waits for ever.`,
    prose`So let only one loop read messages. The handler sends its question with \`isend\`, which
      does not wait, and returns. The answer arrives like any other message, and has a handler of
      its own.`,
  ],
  footnote: prose`In MARO, there is no call that empties the cache.`,
  advice: prose`If a loop reads messages, let nothing else read them.`,
  isOurAdvice: true,
  challenge: prose`With *send inside a handler*, find a run in which worker_2 gets its answer.`,
  goal: {
    variant: 'nested',
    by: 'seed',
    keeps: ['arrived-and-never-handled', 'waits-for-ever'],
    why: prose`worker_2 asked before the master did, or after the master had its answer. The longer
      worker_1 takes to answer, the more messages are lost like this.`,
  },
  seed: 2,
  parameters: [
    {
      name: 'work',
      title: 'worker_1 answers after about',
      unit: 'ms',
      least: 5,
      most: 100,
      usual: 20,
    },
  ],
  picture: { messages: ['question', 'answer', 'check_in', 'welcome'] },
  claims: [ARRIVED_AND_NEVER_HANDLED, WAITS_FOR_EVER, HANDLER_IS_CALLED],
  variants: [
    {
      id: 'nested',
      title: 'send inside a handler',
      ends: 'never handled',
      expect: {
        ...right,
        'arrived-and-never-handled': sometimes(46),
        'waits-for-ever': sometimes(46),
      },
      story: [
        {
          when: { kind: 'begin', node: 'master', type: 'send' },
          text: 'The handler asks worker_1 something, and waits for the answer.',
        },
        {
          when: { violated: 'arrived-and-never-handled' },
          text: 'A message from worker_2 arrives. It is not the answer, so it goes into the cache.',
        },
        {
          when: {
            kind: 'end',
            node: 'master',
            type: 'send',
            after: { kind: 'fact', node: 'master', type: 'dropped' },
          },
          text: prose`The answer is there, and the loop goes on. It does not look into the cache, so
            worker_2 waits for ever.`,
        },
      ],
      otherwise: 'worker_2’s message arrived while the master was in its loop.',
    },
    {
      id: 'one-loop',
      title: 'one loop for all',
      ends: 'all are answered',
      expect: right,
      story: [
        {
          when: { kind: 'begin', node: 'master', type: 'on_check_in' },
          text: 'worker_2’s message has arrived, and the handler for it is called.',
        },
        {
          when: { kind: 'begin', node: 'master', type: 'on_answer' },
          text: 'worker_1’s answer comes through the same loop.',
        },
      ],
    },
  ],
};
