/** A full queue. Who pays for a slow subscriber is a choice between the options of sockets. */
import {
  ALL_IS_PUBLISHED,
  ALL_WAIT_FOR_THE_SLOWEST,
  FAST_READER_HAS_GAPS,
  LONGEST_QUEUE,
  PUBLISHING_TOOK,
  SLOW_READER_HAS_GAPS,
} from '../../../sim-core/protocols/pubsub/queue-claim-words.ts';
import type { Pattern } from '../../../sim-core/kernel/pattern.ts';
import { breaks, holds, prose, type Lesson } from '../../vocabulary.ts';

const fine = {
  'slow-reader-has-gaps': holds,
  'fast-reader-has-gaps': holds,
  'all-wait-for-the-slowest': holds,
  'all-is-published': holds,
};

function drops(to: 'A' | 'B'): Pattern {
  return { kind: 'fact', type: 'dropped', data: { to: `${to}/news` } };
}

function hasAll(node: 'A' | 'B'): Pattern {
  return { kind: 'end', node, type: 'receive', data: { value: 20 } };
}

export const lesson: Lesson = {
  id: 'pubsub/slow-subscriber',
  title: 'The slow subscriber',
  alsoCalled: ['high-water mark', 'slow consumer', 'backpressure', 'Suicidal Snail pattern'],
  theme: 'notification',
  question: 'B is slow, and its queue is full. What becomes of the next message?',
  source: {
    document: 'ZeroMQ guide, chapters 5 and 7',
    where: 'Slow Subscriber Detection; Transferring Files',
  },
  text: [
    prose`P publishes the numbers 1 to 20, one every 10 ms. A takes 1 ms for each, and B is slower:
      it takes 30 ms, unless you change that. Between P and each subscriber there is a queue in two
      halves, one in each process. How many messages a half can hold is its *high-water mark*: 1,000
      by default, and 3 here, unless you change it.`,
    prose`If the queue is full, a PUB socket *drops* the message for this subscriber, and P’s call
      still returns ok. So B gets the oldest numbers, and not the newest. Its queue takes new
      messages only once half of it has been read, so B misses several numbers in a row. A does not
      notice. But if P sends all its numbers in *a burst*, A misses some, too. Twenty numbers at
      once do not fit into two times three places, however fast they are read.`,
    prose`An XPUB socket can *block* instead (\`XPUB_NODROP\`). Then nothing is lost, but all are as
      slow as the slowest: P waits for B, and A waits for P. With *credit*, each subscriber says how
      many messages it will take, and asks for one more for each that it has read. Then there are no
      gaps, and A does not wait for B. But P has to keep what B has not asked for yet.`,
  ],
  footnote: prose`The two halves count as one queue here, as within one process. Over TCP, there are
    also the buffers of two operating systems, and a burst has only P’s half: of 3,000 messages sent
    at once, a fast subscriber got the first 1,000. Credit is no option of a socket: P has a ROUTER
    socket instead of its PUB, and a log.`,
  advice: prose`Make the subscriber faster. Until then, decide what a slow one costs: gaps for
    itself, memory for the publisher, or time for all.`,
  challenge: prose`How high must the high-water mark be, so that A gets the whole burst? (0 means no
    limit, and does not count.)`,
  goal: {
    variant: 'burst',
    by: { mark: [10, 50] },
    keeps: ['fast-reader-has-gaps'],
    why: prose`Both halves together now hold all 20. B has no gaps either, it is only late. A queue
      that can hold the longest burst makes up for a slow reader, if there is a pause after the
      burst.`,
  },
  seed: 1,
  parameters: [
    { name: 'mark', title: 'High-water mark', unit: 'messages', least: 0, most: 50, usual: 3 },
    { name: 'work', title: 'B takes for each', unit: 'ms', least: 0, most: 200, usual: 30 },
  ],
  picture: {
    messages: ['news', 'more'],
    holds: [{ name: 'published', part: 'program', path: ['said'], nodes: ['P'] }],
  },
  claims: [SLOW_READER_HAS_GAPS, FAST_READER_HAS_GAPS, ALL_WAIT_FOR_THE_SLOWEST, ALL_IS_PUBLISHED],
  measures: [PUBLISHING_TOOK, LONGEST_QUEUE],
  pairs: [
    {
      name: 'done-sooner',
      sentence: 'With credit, P has published everything sooner than if it waits for B.',
      measure: 'publishing-took',
      less: 'credit',
      than: 'block',
      expect: holds,
    },
    {
      name: 'keeps-less',
      sentence: 'Where messages are dropped, fewer have to be kept than with credit.',
      measure: 'longest-queue',
      less: 'drop',
      than: 'credit',
      expect: holds,
    },
  ],
  variants: [
    {
      id: 'drop',
      title: 'drop',
      ends: 'the slow one has gaps',
      expect: { ...fine, 'slow-reader-has-gaps': breaks },
      story: [
        {
          when: drops('B'),
          text: prose`B’s queue is full. P’s socket drops this number for B, and still tells P ok. A
            gets it as usual.`,
        },
        {
          when: { kind: 'deliver', node: 'P', peer: 'B', type: 'tcp.window', after: drops('B') },
          text: 'B has read half of its queue. Only now is there room again.',
        },
        {
          when: { violated: 'slow-reader-has-gaps' },
          text: prose`B sees that a number is missing. It can only tell because these messages are
            numbered. Most are not.`,
        },
      ],
      otherwise: 'B’s queue was never full, so B got all the numbers.',
    },
    {
      id: 'burst',
      title: 'a burst',
      ends: 'all have gaps',
      expect: { ...fine, 'slow-reader-has-gaps': breaks, 'fast-reader-has-gaps': breaks },
      story: [
        {
          when: { kind: 'begin', type: 'publish' },
          text: 'P publishes all its numbers at once.',
        },
        {
          when: drops('A'),
          text: prose`A’s queue is full, too. A is fast, but it has had no time to read anything
            yet.`,
        },
        {
          when: { violated: 'fast-reader-has-gaps' },
          text: 'This is the last number that A gets. The others were dropped.',
        },
      ],
    },
    {
      id: 'block',
      title: 'block',
      ends: 'all are slow',
      expect: { ...fine, 'all-wait-for-the-slowest': breaks },
      story: [
        {
          when: { violated: 'all-wait-for-the-slowest' },
          text: prose`B has read half of its queue, and P’s call returns at last. Meanwhile, A had
            nothing to do.`,
        },
        {
          when: hasAll('B'),
          text: 'B has all the numbers. None was dropped.',
        },
      ],
    },
    {
      id: 'credit',
      title: 'credit',
      ends: 'each at its own pace',
      expect: fine,
      story: [
        {
          when: { kind: 'deliver', node: 'P', peer: 'B', type: 'more' },
          text: prose`B says how many messages it will take. For each one that it has read, it will
            ask for one more.`,
        },
        {
          when: hasAll('A'),
          text: 'A has all the numbers. It did not have to wait for B.',
        },
        {
          when: hasAll('B'),
          text: 'B has all the numbers. P kept them until B asked for them.',
        },
      ],
    },
  ],
};
