/**
 * Slow joiner. The first messages are lost because the subscription has not reached the publisher
 * yet.
 */
import {
  FIRST_MESSAGES_MISSED,
  LAST_IS_HEARD,
  NOTHING_LEFT_OUT,
  PUBLISHING_BEGINS,
} from '../../protocol/claims/claim-words.ts';
import { holds, prose, sometimes, type Beat, type Lesson } from '../../../shared/vocabulary.ts';

const allHold = {
  'first-messages-missed': holds,
  'nothing-left-out': holds,
  'publishing-begins': holds,
  'last-is-heard': holds,
};

const first = { kind: 'begin', type: 'publish', data: { value: 1 } } as const;

const missed: Beat = {
  when: { violated: 'first-messages-missed' },
  text: prose`{node} receives {value} and has missed the first number, with no error: P’s calls
    returned ok, and {node} cannot know what was sent earlier.`,
  label: 'Missed the first messages',
};

const inTime: Beat = {
  when: { kind: 'deliver', node: 'P', type: 'zmtp.subscribe', nth: 2 },
  unless: first,
  messages: [{ kind: 'deliver', node: 'P', type: 'zmtp.subscribe' }],
  text: 'The second subscription, from {peer}, reaches P before P has published anything.',
  label: 'Both have subscribed',
  isContext: true,
};

const tooLate: Beat = {
  when: { kind: 'deliver', node: 'P', type: 'zmtp.subscribe', after: first },
  text: prose`{peer}’s subscription reaches P only now, and P did not keep its earlier messages for
    {peer}.`,
  label: '{peer} subscribes too late',
};

export const lesson: Lesson = {
  id: 'pubsub/slow-joiner',
  title: 'When a subscriber connects',
  concept: 'Slow joiner',
  alsoCalled: ['The slow joiner', 'late subscriber', 'lost first messages', 'Meerkat pattern'],
  theme: 'notification',
  level: 'beginner',
  setting: prose`P is a publisher, and A and B are its subscribers, over reliable connections. P
    sends each message to those whose subscriptions have reached it, and keeps no copy.`,
  explanation: prose`Connecting and subscribing take time, and a publisher silently drops what no
    one has subscribed to yet. Neither a sleep nor a signal on another connection proves that the
    subscription has arrived.`,
  reading: {
    title: 'ZeroMQ Guide, Basics: Getting the Message Out',
    url: 'https://github.com/booksbyus/zguide/blob/f222f903b33a9b79269778bc14a55beef3b736ee/site/content/docs/chapter1.md',
  },
  fix: {
    variant: 'subscriptions',
    text: prose`P now reads the subscriptions from its own socket, and starts only when it has
      counted both. It waits for the very event that matters, so no delay can make it start too
      early. A subscriber that
      reconnects would be counted twice.`,
  },
  question:
    'Subscriber B connects, and the publisher starts sending 1, 2, 3 … Which number does B receive first?',
  source: {
    document: 'ZeroMQ guide, chapters 1 and 2',
    where: 'Getting the Message Out; Node Coordination',
  },
  text: [
    prose`Publisher P sends the numbers 1 to 10, and subscribers A and B want all of them. The
      library’s Publisher uses a ZeroMQ *PUB* socket, which sends each message to the current
      subscribers and keeps no copy for later subscribers. Subscribing takes three messages: B
      connects, P accepts, and B sends its subscription. B misses everything that P publishes in the
      meantime, and neither side gets an error.`,
    prose`So P has to wait before it starts. But for what? A fixed *sleep* works until one process
      is slower than expected. Waiting for *a request from each* subscriber looks better, and is the
      guide’s own example. But the request and the subscription use different connections. If P was
      not running yet, each connection is retried after 100 to 200 ms. If the request arrives first,
      P starts too early. (The guide’s example also sleeps.)`,
    prose`The fix is to wait for the subscriptions themselves. P can publish *hello* until each
      subscriber has replied, because only a subscriber can receive a hello. Or P *counts
      subscriptions*, which its program can read from an *XPUB* socket.`,
  ],
  footnote: prose`An XPUB socket passes on only the first subscription to a topic, unless
    \`XPUB_VERBOSE\` is set. Without that option, P would count one subscription and wait forever.
    In this model, all messages from one node to another arrive in order. So the request can only
    arrive first if a connection had to be retried.`,
  advice: prose`If no message may be missed, wait until you know that the subscribers are connected,
    not just for a fixed time.`,
  challenge: prose`In the variant *count subscriptions*, A and B miss nothing. Make one edit to the
    run, anywhere but at P, so that nothing is ever published.`,
  goal: {
    variant: 'subscriptions',
    by: 'hand',
    edits: { most: 1, spares: ['P'] },
    shows: [{ violated: 'publishing-begins' }],
    why: prose`P waits for a subscriber that will never come. Both fixes have this cost: waiting for
      all subscribers means waiting for the slowest, even one that has crashed.`,
  },
  seed: 8,
  parameters: [
    { name: 'sleep', title: 'P sleeps', unit: 'ms', least: 0, most: 1000, usual: 120 },
    { name: 'start', title: 'Each starts within', unit: 'ms', least: 0, most: 1000, usual: 100 },
  ],
  claims: [FIRST_MESSAGES_MISSED, NOTHING_LEFT_OUT, PUBLISHING_BEGINS, LAST_IS_HEARD],
  variants: [
    {
      id: 'sleep',
      title: 'sleep for a fixed time',
      kind: 'buggy',
      rule: prose`P sleeps for a fixed time after it starts, and then publishes without checking
        who has subscribed.`,
      ends: 'too early',
      expect: { ...allHold, 'first-messages-missed': sometimes(50) },
      story: [
        inTime,
        {
          when: first,
          text: prose`P wakes up from its sleep and publishes 1.`,
          label: 'P starts publishing',
        },
        tooLate,
        missed,
        {
          when: { kind: 'end', node: 'B', type: 'receive', data: { value: 1 } },
          messages: [{ kind: 'deliver', node: 'P', peer: 'B', type: 'zmtp.subscribe' }],
          text: 'B’s subscription reached P in time, so B receives the first number.',
          label: 'B receives number 1',
        },
      ],
      otherwise: 'Both had subscribed when P woke up. The sleep was long enough this time.',
    },
    {
      id: 'requests',
      title: 'ready signal on a second connection',
      kind: 'tempting',
      rule: prose`P publishes once A and B have each said “ready” on a second connection, which
        may be set up sooner than the subscription’s.`,
      ends: 'too early',
      expect: { ...allHold, 'first-messages-missed': sometimes(31) },
      story: [
        {
          when: { kind: 'deliver', type: 'zmtp.error' },
          text: prose`P was not running yet, so {node}’s connection was refused, and its socket
            retries after a random delay of 100 to 200 ms.`,
          label: 'Refused: P is not up yet',
        },
        inTime,
        {
          when: { kind: 'deliver', node: 'P', type: 'ready', nth: 2 },
          text: prose`The second request shows that A and B have started, so P starts, without
            knowing whether they have subscribed.`,
          label: 'Both are ready: P starts',
        },
        tooLate,
        missed,
      ],
      otherwise: prose`It worked this time: each subscription arrived before the request that P was
        waiting for.`,
    },
    {
      id: 'hello',
      title: 'send hello until all reply',
      kind: 'fixed',
      rule: prose`P publishes *hello* until both subscribers have replied to one, and only then
        publishes the numbers.`,
      ends: 'in time',
      expect: allHold,
      story: [
        {
          when: { kind: 'fact', node: 'P', type: 'dropped', data: { why: 'no subscriber' } },
          text: prose`P publishes hello but has no subscriber yet, which is harmless because only a
            hello is lost.`,
          label: 'No subscriber: hello is lost',
        },
        {
          when: { kind: 'deliver', type: 'hello' },
          text: '{node} replies to a hello, which proves that P has its subscription.',
          label: 'Hello proves subscription',
        },
        {
          when: { kind: 'deliver', node: 'P', type: 'ready', nth: 2 },
          text: prose`A and B have both replied, so they will receive everything that P publishes
            from now on.`,
          soFar: 'A and B have both replied, so P knows that they have subscribed.',
          label: 'Both replied: P starts',
          looksBeyond: true,
        },
      ],
    },
    {
      id: 'subscriptions',
      title: 'count subscriptions',
      kind: 'fixed',
      rule: 'P publishes only once both subscriptions have reached it.',
      ends: 'in time',
      expect: allHold,
      story: [
        {
          when: { kind: 'deliver', node: 'P', type: 'zmtp.subscribe' },
          text: prose`P’s program reads {peer}’s subscription like any other message, and counts one
            of two.`,
          label: 'Subscription 1 of 2',
        },
        {
          when: { kind: 'deliver', node: 'P', type: 'zmtp.subscribe', nth: 2 },
          text: 'The second subscription arrives from {peer}, so P can start.',
          label: 'Subscription 2 of 2',
        },
        {
          when: first,
          text: 'P publishes 1, and both subscribers will receive it.',
          soFar: 'P publishes 1, now that both subscribers have subscribed.',
          label: 'Only now P publishes',
          looksBeyond: true,
        },
      ],
    },
  ],
};
