/** Slow subscriber. When a queue is full, socket options decide who bears the cost. */
import {
  ALL_IS_PUBLISHED,
  ALL_WAIT_FOR_THE_SLOWEST,
  FAST_READER_HAS_GAPS,
  LONGEST_QUEUE,
  PUBLISHING_TOOK,
  SLOW_READER_HAS_GAPS,
} from '../../protocol/claims/queue-claim-words.ts';
import type { Pattern } from '../../../../sim-core/kernel/events/pattern.ts';
import { breaks, holds, prose, type Lesson } from '../../../shared/vocabulary.ts';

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
  concept: 'Slow consumer',
  alsoCalled: ['high-water mark', 'backpressure', 'Suicidal Snail pattern'],
  theme: 'notification',
  level: 'beginner',
  setting: prose`P publishes a stream of numbers to two subscribers: A, which is fast, and B,
    which is slow. Each subscriber has its own queue, and a number stays in that queue until it is
    read.`,
  explanation: prose`If a producer outpaces a consumer, any bounded queue fills up. Something then
    has to give: messages are dropped, the producer is slowed down (backpressure), or the backlog
    is stored somewhere else.`,
  reading: {
    title: 'ZeroMQ Guide, Advanced Pub-Sub Patterns: Slow Subscriber Detection',
    url: 'https://github.com/booksbyus/zguide/blob/f222f903b33a9b79269778bc14a55beef3b736ee/site/content/docs/chapter5.md',
  },
  fix: {
    variant: 'credit',
    text: prose`Each subscriber now grants credit for as many numbers as it has room for, and P
      sends it no more than that. B has no gaps and A does not wait for B, but P has to store B’s
      backlog.`,
  },
  question: 'Subscriber B is slow, and its queue is full. What happens to the next message?',
  source: {
    document: 'ZeroMQ guide, chapters 5 and 7',
    where: 'Slow Subscriber Detection; Transferring Files',
  },
  text: [
    prose`Publisher P sends the numbers 1 to 20, one every 10 ms. Subscriber A takes 1 ms to process
      each number. Subscriber B is slower, and takes 30 ms by default. Between P and each subscriber
      there is a queue with two halves, one in each process. The capacity of each half is its
      *high-water mark*. ZeroMQ’s default is 1,000 messages. Here it is 3, unless you change it.`,
    prose`If the queue is full, a PUB socket *drops* the message for that subscriber, and P’s call
      still returns ok. So B gets the oldest numbers, not the newest. Its queue accepts messages
      again only after half of it has been read, so B misses several numbers in a row. A is not
      affected. But if P sends all its numbers in *a burst*, A misses some too. Twenty numbers sent
      at once do not fit into two halves of three slots, however fast they are read.`,
    prose`An XPUB socket can *block* instead (\`XPUB_NODROP\`). Nothing is lost, but everyone runs
      at the speed of the slowest: P waits for B, and A waits for P. With *credit*, each subscriber
      says how many messages it will accept, and asks for one more each time it reads one. There are
      then no gaps, and A does not wait for B. But P has to store the messages that B has not asked
      for yet.`,
  ],
  footnote: prose`The model treats the two halves as one queue, as ZeroMQ does within one process.
    Over TCP, the two operating systems add their own buffers, and only P’s half absorbs a burst: of
    3,000 messages sent at once, a fast subscriber received the first 1,000. Credit is not a socket
    option. P uses a ROUTER socket instead of PUB, and keeps a log.`,
  advice: prose`Make the subscriber faster. Until then, choose what a slow subscriber costs: gaps
    for itself, memory for the publisher, or time for everyone.`,
  challenge: prose`In the variant *drop, sent in a burst*, how high must the high-water mark be for
    A to receive all the numbers? (0 means no limit, and does not count.)`,
  goal: {
    variant: 'burst',
    by: { mark: [10, 50] },
    keeps: ['fast-reader-has-gaps'],
    why: prose`The two halves together now hold all 20 messages. B has no gaps either, and is only
      late. A queue that can hold the longest burst makes up for a slow reader, as long as a pause
      follows the burst.`,
  },
  seed: 1,
  parameters: [
    { name: 'mark', title: 'High-water mark', unit: 'messages', least: 0, most: 50, usual: 3 },
    { name: 'work', title: 'B’s time per message', unit: 'ms', least: 0, most: 200, usual: 30 },
  ],
  picture: {
    holds: [{ name: 'published', part: 'program', path: ['said'], nodes: ['P'] }],
    labels: { messages: { news: ['msg {body}'] } },
  },
  claims: [SLOW_READER_HAS_GAPS, FAST_READER_HAS_GAPS, ALL_WAIT_FOR_THE_SLOWEST, ALL_IS_PUBLISHED],
  measures: [PUBLISHING_TOOK, LONGEST_QUEUE],
  pairs: [
    {
      name: 'done-sooner',
      sentence: 'P finishes publishing sooner with credit than when it blocks on B.',
      measure: 'publishing-took',
      less: 'credit',
      than: 'block',
      expect: holds,
    },
    {
      name: 'keeps-less',
      sentence: 'Dropping messages needs less storage than credit.',
      measure: 'longest-queue',
      less: 'drop',
      than: 'credit',
      expect: holds,
    },
  ],
  variants: [
    {
      id: 'drop',
      title: 'drop when full',
      kind: 'buggy',
      rule: prose`Once both have subscribed, P publishes at a steady rate, never waits, and stores
        nothing outside the queues.`,
      ends: 'the slow subscriber has gaps',
      expect: { ...fine, 'slow-reader-has-gaps': breaks },
      story: [
        {
          when: drops('B'),
          text: prose`B’s queue is full, so P’s socket drops this number for B, but P’s call still
            returns ok and A’s queue is not affected.`,
          label: 'B’s queue is full: P drops',
          looksBeyond: true,
        },
        {
          when: { kind: 'deliver', node: 'P', peer: 'B', type: 'tcp.window', after: drops('B') },
          text: 'B has read half of its queue, and only now is there room again.',
          label: 'B’s queue has room again',
        },
        {
          when: { violated: 'slow-reader-has-gaps' },
          text: prose`B receives {value}, but misses at least one number, and can detect that only
            because these messages are numbered, which most messages are not.`,
          label: 'Slow B misses a number',
        },
      ],
      otherwise: 'B’s queue was never full, so B received all the numbers.',
    },
    {
      id: 'burst',
      title: 'drop, sent in a burst',
      kind: 'buggy',
      rule: prose`Once both have subscribed, P publishes in one burst, never waits, and stores
        nothing outside the queues.`,
      ends: 'all have gaps',
      expect: { ...fine, 'slow-reader-has-gaps': breaks, 'fast-reader-has-gaps': breaks },
      story: [
        {
          when: { kind: 'begin', type: 'publish' },
          text: 'P publishes all its numbers at once.',
          label: 'P publishes in a burst',
        },
        {
          when: drops('A'),
          text: prose`A’s queue is full too: A is fast, but it has not had time to read
            anything yet.`,
          label: 'Even A’s queue is full',
          looksBeyond: true,
        },
        {
          when: { violated: 'fast-reader-has-gaps' },
          text: 'This is the last number that A receives, because the rest were dropped.',
          label: 'A gets nothing after this',
          looksBeyond: true,
        },
      ],
    },
    {
      id: 'block',
      title: 'block when full',
      kind: 'tempting',
      rule: 'P’s call to publish returns only when the number is in every subscriber’s queue.',
      ends: 'all are slow',
      expect: { ...fine, 'all-wait-for-the-slowest': breaks },
      story: [
        {
          when: { violated: 'all-wait-for-the-slowest' },
          text: prose`{window.peer} has read half of its queue, and P’s call finally returns; until
            now, P could not publish the next number to either subscriber.`,
          earlier: { window: { kind: 'deliver', node: 'P', type: 'tcp.window' } },
          label: 'P waited for {window.peer}',
          looksBeyond: true,
        },
        {
          when: hasAll('B'),
          text: 'B has all the numbers, and none was dropped.',
          label: 'B has all 20 messages',
        },
      ],
    },
    {
      id: 'credit',
      title: 'credit-based flow control',
      kind: 'fixed',
      rule: prose`P adds each number to its own log, and sends a subscriber only as many as that
        subscriber has asked for.`,
      ends: 'each at its own pace',
      expect: fine,
      story: [
        {
          when: { kind: 'deliver', node: 'P', peer: 'B', type: 'more' },
          text: prose`B grants P a credit of {body}, and its rule is to ask for one more message
            each time it reads one.`,
          label: 'B grants credit',
        },
        {
          when: hasAll('A'),
          text: 'A has all the numbers, and did not have to wait for B.',
          label: 'A has all 20, without delay',
          looksBeyond: true,
        },
        {
          when: hasAll('B'),
          text: 'B has all the numbers, which P stored until B asked for them.',
          label: 'B has all 20, later',
        },
      ],
    },
  ],
};
