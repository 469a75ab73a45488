/** Each has the other’s question, and waits for its own answer. */
import {
  ALL_ASK,
  DEADLOCK,
  WAITS_FOR_EVER,
} from '../../../sim-core/protocols/maro/call-claim-words.ts';
import { breaks, holds, prose, sometimes, type Lesson } from '../../vocabulary.ts';
import { COMMUNICATION } from '../documents.ts';

export const lesson: Lesson = {
  id: 'proxy/crossed-sends',
  title: 'Two processes that ask each other',
  alsoCalled: ['deadlock', 'call cycle', 'MPI_Send deadlock', 'circular wait'],
  theme: 'waiting',
  question: 'A has asked B something, and B has asked A. Which of them gets an answer?',
  source: { document: COMMUNICATION, where: 'Communication Primitives' },
  text: [
    prose`In MARO, a process sends its messages through a *proxy*. Its call \`send\` is “a blocking,
      one-to-one sending mode. It will watch and collect the reply message from the remote peer.” A
      asks B with \`send\`, and when it has its answer, it answers what others ask. B does the
      same.`,
    prose`If one of them asks while the other is answering, all goes well. But if both ask at about
      the same time, **both questions arrive, and neither is answered**: each proxy waits for the
      answer to its own question, and puts the other’s question into a cache. So both wait for
      ever.`,
    prose`It looks better to send with \`isend\`, which does not wait, then to answer messages until
      none comes, and then to fetch the answer with \`receive_by_id\`. But the loop in the middle
      reads every message, and one of them is the very answer that the program wants to fetch
      afterwards. With two processes, it is enough to answer exactly one message, and then to fetch
      the answer.`,
  ],
  footnote: prose`To answer exactly one message works because messages between two processes arrive
    in order: B’s question was sent before its answer, so it is read first. With a third process, go
    on until you see the answer that you wait for.`,
  advice: prose`Do not wait for an answer where others wait for yours.`,
  isOurAdvice: true,
  challenge: 'With *send, and send*, find a run in which both get an answer.',
  goal: {
    variant: 'crossed',
    by: 'seed',
    keeps: ['deadlock', 'waits-for-ever', 'all-ask'],
    why: prose`One of them had answered the other before it asked. The more there is to do, the more
      often they ask at the same time. So this fails under load.`,
  },
  seed: 1,
  parameters: [
    { name: 'spread', title: 'Each asks within', unit: 'ms', least: 0, most: 30, usual: 22 },
  ],
  picture: { messages: ['question', 'answer'] },
  claims: [DEADLOCK, WAITS_FOR_EVER, ALL_ASK],
  variants: [
    {
      id: 'crossed',
      title: 'send, and send',
      ends: 'wait for each other',
      expect: { deadlock: sometimes(48), 'waits-for-ever': sometimes(48), 'all-ask': holds },
      story: [
        {
          when: { violated: 'deadlock' },
          text: 'Both have asked. Each waits for the other’s answer.',
        },
        {
          when: { kind: 'fact', type: 'dropped', nth: 2 },
          text: prose`Both questions have arrived. Each is in the cache of the process that should
            answer it, and no call will take it out.`,
        },
      ],
      otherwise: 'One of them had answered before it asked.',
    },
    {
      id: 'until-quiet',
      title: 'isend, then answer until none comes',
      ends: 'the answer is thrown away',
      expect: { deadlock: holds, 'waits-for-ever': breaks, 'all-ask': holds },
      story: [
        {
          when: { kind: 'deliver', type: 'answer' },
          text: 'An answer arrives. The loop reads it like any other message, and goes on.',
        },
        {
          when: { violated: 'waits-for-ever' },
          text: 'Now the program wants to fetch its answer. But the loop has already read it.',
        },
      ],
    },
    {
      id: 'serve-one',
      title: 'isend, then answer one',
      ends: 'both are answered',
      expect: { deadlock: holds, 'waits-for-ever': holds, 'all-ask': holds },
      story: [
        {
          when: { kind: 'deliver', type: 'answer' },
          text: 'It has read one message, the question, and answered it.',
        },
        {
          when: { kind: 'end', type: 'receive_by_id', nth: 2 },
          text: 'Both have their answers.',
        },
      ],
    },
  ],
};
