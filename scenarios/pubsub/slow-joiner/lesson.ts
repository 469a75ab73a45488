/** The first messages are gone: a subscriber is there, and the publisher does not know it yet. */
import {
  FIRST_MESSAGES_MISSED,
  LAST_IS_HEARD,
  NOTHING_LEFT_OUT,
  PUBLISHING_BEGINS,
} from '../../../sim-core/protocols/pubsub/claim-words.ts';
import { holds, prose, sometimes, type Beat, type Lesson } from '../../vocabulary.ts';

const heard = {
  'first-messages-missed': holds,
  'nothing-left-out': holds,
  'publishing-begins': holds,
  'last-is-heard': holds,
};

const first = { kind: 'begin', type: 'publish', data: { value: 1 } } as const;

const missed: Beat = {
  when: { violated: 'first-messages-missed' },
  text: prose`A subscriber has missed the first number. No error says so: P’s calls all returned ok,
    and the subscriber cannot know what was sent before.`,
};

const tooLate: Beat = {
  when: { kind: 'deliver', node: 'P', type: 'zmtp.subscribe', after: first },
  text: prose`Only now does P learn of this subscriber. What P published before was not kept for
    it.`,
};

export const lesson: Lesson = {
  id: 'pubsub/slow-joiner',
  title: 'When a subscriber connects',
  alsoCalled: ['The slow joiner', 'late subscriber', 'lost first messages', 'Meerkat pattern'],
  theme: 'notification',
  question: 'B connects, and P begins to publish: 1, 2, 3 … Which number does B get first?',
  source: {
    document: 'ZeroMQ guide, chapters 1 and 2',
    where: 'Getting the Message Out; Node Coordination',
  },
  text: [
    prose`P publishes the numbers 1 to 10, and A and B want all of them. The library’s Publisher
      uses a *PUB* socket of ZeroMQ. That sends each message to those that have subscribed, and
      keeps it for no others. To subscribe takes three messages: B connects, is answered, and names
      what it wants. What P publishes meanwhile is lost for B, and neither side gets an error.`,
    prose`So P has to wait before it begins. But for what? To *sleep* for a while works until one
      process is slower than usual. To wait for *a request from each* looks better, and is the
      guide’s own example. But the request uses another connection than the subscription. If P was
      not running yet, each connection is tried again after 100 to 200 ms. If the request comes
      first, P begins too early. (The guide’s example sleeps as well.)`,
    prose`What helps is to wait for the subscriptions themselves. P publishes *hello* until each has
      answered, because only a subscriber can have heard it. Or P *counts subscriptions*: with an
      *XPUB* socket its program can read them.`,
  ],
  footnote: prose`An XPUB passes on only the first subscription to a topic, unless \`XPUB_VERBOSE\`
    is set. Without that, P would count one, and wait for ever. In this model, all that one node
    sends to another arrives in order. So the request comes first only where a connection had to be
    tried again.`,
  advice: prose`If no message may be missed, wait until you know that the subscribers are there, and
    not just for a while.`,
  challenge: prose`If P counts subscriptions, A and B miss nothing. Change one thing in that run,
    but not at P, so that nothing is ever published.`,
  goal: {
    variant: 'subscriptions',
    by: 'hand',
    shows: [{ violated: 'publishing-begins' }],
    why: prose`P waits for a subscriber that will never come. That is the price of both solutions:
      if you wait for all, you wait for the slowest, and for the dead.`,
  },
  seed: 8,
  parameters: [
    { name: 'sleep', title: 'P sleeps', unit: 'ms', least: 0, most: 1000, usual: 120 },
    { name: 'start', title: 'Each starts within', unit: 'ms', least: 0, most: 1000, usual: 100 },
  ],
  picture: {
    messages: ['news', 'hello', 'ready', 'zmtp.subscribe'],
    holds: [{ name: 'published', part: 'program', path: ['said'], nodes: ['P'] }],
  },
  claims: [FIRST_MESSAGES_MISSED, NOTHING_LEFT_OUT, PUBLISHING_BEGINS, LAST_IS_HEARD],
  variants: [
    {
      id: 'sleep',
      title: 'sleep',
      ends: 'too early',
      expect: { ...heard, 'first-messages-missed': sometimes(50) },
      story: [
        {
          when: first,
          text: prose`P has slept for a while. It publishes 1.`,
        },
        tooLate,
        missed,
      ],
      otherwise: 'Both had subscribed when P woke up. The sleep was long enough this time.',
    },
    {
      id: 'requests',
      title: 'a request from each',
      ends: 'too early',
      expect: { ...heard, 'first-messages-missed': sometimes(31) },
      story: [
        {
          when: { kind: 'deliver', type: 'zmtp.error' },
          text: prose`P was not running yet, so this connection was refused. The socket will try
            again in 100 to 200 ms. Each connection waits for a random time of its own.`,
        },
        {
          when: { kind: 'deliver', node: 'P', type: 'ready', nth: 2 },
          text: prose`The second request has arrived, so A and B are running, and P begins. It does
            not know whether they have subscribed.`,
        },
        tooLate,
        missed,
      ],
      otherwise: prose`It went well this time: each subscription arrived before the request that P
        waited for.`,
    },
    {
      id: 'hello',
      title: 'hello until each has answered',
      ends: 'in time',
      expect: heard,
      story: [
        {
          when: { kind: 'fact', node: 'P', type: 'dropped', data: { why: 'no subscriber' } },
          text: prose`P publishes hello, and has no subscriber yet. That does no harm: only a hello
            is lost.`,
        },
        {
          when: { kind: 'deliver', type: 'hello' },
          text: prose`A hello arrives at a subscriber. So P knows of its subscription, and the
            subscriber answers.`,
        },
        {
          when: { kind: 'deliver', node: 'P', type: 'ready', nth: 2 },
          text: 'Both have answered. They will get all that P publishes from now on.',
        },
      ],
    },
    {
      id: 'subscriptions',
      title: 'counts subscriptions',
      ends: 'in time',
      expect: heard,
      story: [
        {
          when: { kind: 'deliver', node: 'P', type: 'zmtp.subscribe' },
          text: prose`A subscription arrives. P’s program reads it like any message, and counts: one
            of two.`,
        },
        {
          when: { kind: 'deliver', node: 'P', type: 'zmtp.subscribe', nth: 2 },
          text: 'The second subscription arrives. P can begin.',
        },
      ],
    },
  ],
};
