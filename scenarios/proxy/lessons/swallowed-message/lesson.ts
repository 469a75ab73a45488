/** Lesson: a message arrives while a handler is blocked waiting for a different message. */
import { HANDLER_IS_CALLED } from '../../protocol/claims/batch-claim-words.ts';
import {
  ARRIVED_AND_NEVER_HANDLED,
  WAITS_FOREVER,
} from '../../protocol/claims/call-claim-words.ts';
import { holds, prose, sometimes, type Lesson } from '../../../shared/vocabulary.ts';
import { COMMUNICATION } from '../documents.ts';

const allHold = {
  'arrived-and-never-handled': holds,
  'waits-for-ever': holds,
  'handler-is-called': holds,
};

export const lesson: Lesson = {
  id: 'proxy/swallowed-message',
  title: 'A message while the master waits',
  concept: 'Selective receive',
  alsoCalled: [
    'selective receive',
    'reentrancy',
    'nested event loop',
    'lost message',
    'A message that is never read',
  ],
  theme: 'waiting',
  level: 'advanced',
  setting: prose`The master’s event loop reads messages from its socket and calls a handler for
    each. worker_2 has a request, \`check_in\`, and one of the handlers asks worker_1 for data.`,
  explanation: prose`A call that waits for one particular message must set the others aside. That
    is safe only if later reads look at those messages first, as Erlang’s \`receive\` does.
    Otherwise a message is delivered but never handled.`,
  reading: {
    title: 'Erlang, Concurrent Programming: Message Passing',
    url: 'https://github.com/erlang/otp/blob/218ecbefa7854df625adac8bac178a3dcfbfb15b/system/doc/getting_started/conc_prog.md',
  },
  fix: {
    variant: 'one-loop',
    text: prose`The handler now sends without blocking and returns, and the reply has its own
      handler. Only the event loop reads the socket, so no message is set aside.`,
  },
  question: prose`worker_2 sends a request while the master is waiting for a reply from worker_1.
    When does the master reply to worker_2?`,
  source: { document: COMMUNICATION, where: 'Communication Primitives; Register Table' },
  text: [
    prose`The master reads messages one at a time and calls a handler for each. The handler for an
      \`update\` from worker_1 needs more data. So it calls \`send\`, which sends worker_1 a request
      and waits for the reply.`,
    prose`While \`send\` waits, it reads every incoming message until it finds its reply. It puts
      the other messages into a cache. **A cached message is taken out only by a call that asks for
      that exact message, and the master does not know that the message is there.** So worker_2’s
      message arrives but is never handled, and worker_2 waits forever.`,
    prose`The fix is to let only one loop read messages. The handler sends its request with the
      non-blocking \`isend\` and returns. The reply arrives like any other message and has its own
      handler.`,
  ],
  footnote: prose`MARO has no call that drains the cache.`,
  advice: prose`If a loop reads messages, let nothing else read them.`,
  isOurAdvice: true,
  challenge: prose`In the variant *blocking call in a handler*, find a run in which worker_2 gets
    its reply.`,
  goal: {
    variant: 'nested',
    by: 'seed',
    keeps: ['arrived-and-never-handled', 'waits-for-ever'],
    why: prose`worker_2 sent its request before the master did, or after the master had its reply.
      The longer worker_1 takes to reply, the more messages are lost this way.`,
  },
  seed: 2,
  parameters: [
    {
      name: 'work',
      title: 'worker_1 replies after about',
      unit: 'ms',
      least: 5,
      most: 100,
      usual: 20,
    },
  ],
  picture: {
    labels: { messages: { question: ['ask for data', 'ask'] } },
  },
  claims: [ARRIVED_AND_NEVER_HANDLED, WAITS_FOREVER, HANDLER_IS_CALLED],
  variants: [
    {
      id: 'nested',
      title: 'blocking call in a handler',
      kind: 'buggy',
      rule: prose`That handler blocks in \`send\`, which reads the socket until its reply comes and
        moves other messages to a cache, but the event loop reads only the socket.`,
      ends: 'never handled',
      expect: {
        ...allHold,
        'arrived-and-never-handled': sometimes(46),
        'waits-for-ever': sometimes(46),
      },
      story: [
        {
          when: { kind: 'begin', node: 'master', type: 'send' },
          text: 'The master’s handler asks worker_1 for data and waits for the reply.',
          label: 'Handler blocks in send()',
        },
        {
          when: { violated: 'arrived-and-never-handled' },
          text: prose`worker_2’s request is not the reply, so it goes into a cache that nothing
            reads, and is in effect dropped.`,
          label: 'Not the reply: set aside',
          looksBeyond: true,
        },
        {
          when: {
            kind: 'end',
            node: 'master',
            type: 'send',
            after: { kind: 'fact', node: 'master', type: 'dropped' },
          },
          text: prose`The reply has arrived and the loop continues, but it never checks the cache,
            so worker_2 waits forever.`,
          soFar: prose`The reply has arrived and the loop continues, but it does not check the
            cache, so worker_2 still waits.`,
          label: 'check_in is never handled',
          looksBeyond: true,
        },
        {
          when: { kind: 'begin', node: 'master', type: 'on_check_in' },
          text: prose`worker_2’s request arrived outside the wait, so the event loop reads and
            handles it.`,
          label: 'check_in is handled',
        },
      ],
      otherwise: 'worker_2’s message arrived while the master was in its loop.',
    },
    {
      id: 'one-loop',
      title: 'single event loop',
      kind: 'fixed',
      rule: prose`That handler sends without blocking and returns, and worker_1’s reply goes
        through the event loop like any other message.`,
      ends: 'all get a reply',
      expect: allHold,
      story: [
        {
          when: { kind: 'send', node: 'master', type: 'question' },
          text: 'The master’s handler asks worker_1 for data and returns to the event loop.',
          label: 'Asks without blocking',
        },
        {
          when: { kind: 'begin', node: 'master', type: 'on_check_in' },
          text: 'worker_2’s message has arrived, and its handler is called.',
          label: 'check_in is handled',
        },
        {
          when: { kind: 'begin', node: 'master', type: 'on_answer' },
          text: 'worker_1’s reply goes through the same loop.',
          label: 'The reply is handled too',
        },
      ],
    },
  ],
};
