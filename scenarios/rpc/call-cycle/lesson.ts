/** Two services that need each other in the middle of their work. */
import {
  BOTH_ASK,
  CLIENT_GIVES_UP,
  DEADLOCK,
  GIVES_UP_AGAIN,
  WAITS_FOR_EVER,
} from '../../../sim-core/protocols/rpc/claim-words.ts';
import { holds, prose, sometimes, type Beat, type Lesson } from '../../vocabulary.ts';

const both: Beat = {
  when: { kind: 'send', type: 'g', nth: 2 },
  text: prose`By now both have asked the other one for \`g\`. Each has only one thread, and that
    reads no requests while it waits.`,
};

const SPARED = 'One had its answer before the other one asked.';

export const lesson: Lesson = {
  id: 'rpc/call-cycle',
  title: 'Two services that ask each other',
  alsoCalled: ['reentrant RPC', 'circular call', 'circular wait'],
  theme: 'waiting',
  question: 'A asks B while B asks A. Which of them gets an answer?',
  source: {
    document: 'Summary of My Explorative Work on the RPC Library',
    where: 'Should you use this?',
  },
  text: [
    prose`A and B each offer two functions. \`g\` is answered at once. \`f\` takes a while, and in
      the middle of it calls the other one’s \`g\`. If you test them one at a time, both work.`,
    prose`If both run \`f\` at the same time, each waits for an answer that only the other’s thread
      could give, and that thread is waiting, too. **No message is lost, and no process is down.**
      The author of the library calls its client and server “very deadlock prone”. This is why.`,
    prose`Time-outs end the waiting, but they do not solve the problem. After 7.5 s the first one
      gives up, and reads the requests that have come meanwhile. Most of them were given up by then.
      If both try again at the same time, it happens again. What helps is a thread that goes on
      reading requests while it waits for an answer. For that it needs sockets that can send and
      receive in any order, \`DEALER\` and \`ROUTER\`, and one loop for both.`,
  ],
  advice: 'Blocking (the client/server model is very deadlock prone).',
  challenge: prose`Find a run with *REQ and REP* in which both ask each other, and both get their
    answers.`,
  goal: {
    variant: 'crossed',
    by: 'seed',
    keeps: ['deadlock', 'both-ask'],
    why: prose`It depends only on when they begin. In a test with one call at a time it never
      happens. Under load it happens every day.`,
  },
  seed: 1,
  parameters: [],
  picture: { messages: ['g', 'answer'] },
  claims: [DEADLOCK, CLIENT_GIVES_UP, GIVES_UP_AGAIN, BOTH_ASK, WAITS_FOR_EVER],
  variants: [
    {
      id: 'crossed',
      title: 'REQ and REP',
      ends: 'wait for each other',
      expect: { deadlock: sometimes(52), 'waits-for-ever': sometimes(52), 'both-ask': holds },
      story: [
        both,
        {
          when: { violated: 'deadlock' },
          text: 'Each waits for the other one’s answer. Neither will read the other’s request.',
        },
      ],
      otherwise: SPARED,
    },
    {
      id: 'time-outs',
      title: 'with time-outs',
      ends: 'one gives up, and perhaps again',
      expect: {
        'client-gives-up': sometimes(83),
        'gives-up-again': sometimes(16),
        'both-ask': holds,
        'waits-for-ever': holds,
      },
      story: [
        both,
        {
          when: { violated: 'client-gives-up' },
          text: prose`After 7.5 s one of them gives up. Only now does it read the other’s requests:
            three copies of the same one.`,
        },
        {
          when: { violated: 'gives-up-again' },
          text: 'Both have tried again, and have waited for each other again.',
        },
      ],
      otherwise: SPARED,
    },
    {
      id: 'serves-meanwhile',
      title: 'answers while it waits',
      ends: 'both answered',
      expect: {
        deadlock: holds,
        'client-gives-up': holds,
        'both-ask': holds,
        'waits-for-ever': holds,
      },
      story: [
        { ...both, text: 'By now both have asked the other one for `g`.' },
        {
          when: { kind: 'send', type: 'answer' },
          text: prose`One of them reads the other’s request, and answers it. It can do that even
            while it waits.`,
        },
      ],
    },
  ],
};
