/**
 * Lesson: a member subscribes too late and misses a message (ZeroMQ's slow joiner problem), so the
 * Master waits for its reply forever.
 */
import {
  RING_STOPPED_FOREVER,
  THE_RESIZE_BEGINS,
  THE_RING_RESUMES,
} from '../../protocol/claims/claim-words.ts';
import { holds, prose, sometimes, type Beat, type Lesson } from '../../../shared/vocabulary.ts';
import { masterServer } from '../../../shared/ring-document.ts';
import { replyArrives } from '../patterns.ts';

const subscription = { kind: 'deliver', node: 'Master', type: 'SUBSCRIBE' } as const;

const subscribes: Beat = {
  when: subscription,
  text: 'D’s subscription arrives, so from now on D receives the Master’s messages.',
  label: 'D’s subscription arrives',
  looksBeyond: true,
};

const begins = { kind: 'send', node: 'Master', type: 'SYNC', data: { phase: 1 } } as const;

const allHold = {
  'ring-stopped-for-ever': holds,
  'the-ring-resumes': holds,
  'the-resize-begins': holds,
};

export const lesson: Lesson = {
  id: 'ring/slow-joiner',
  title: 'A member that is still starting',
  concept: 'Slow joiner problem',
  alsoCalled: [
    'slow joiner',
    'barrier',
    'publish and subscribe',
    'A member that subscribes too late',
  ],
  theme: 'waiting',
  level: 'beginner',
  setting: prose`The Master publishes *stop* to its group (the ring) of members A, B and C and the
    newcomer D, and waits for all four replies without a timeout. A published message reaches only
    the current subscribers, and is never stored or resent.`,
  explanation: prose`Subscribing takes time, and a publisher does not know who is missing. Whatever
    it publishes before a subscription arrives is lost without an error. A sleep makes this race
    rarer, but does not remove it.`,
  reading: {
    title: 'ZeroMQ guide, Basics: Getting the Message Out',
    url: 'https://github.com/booksbyus/zguide/blob/273a5fb944f263c8c36dea285e02c1175a64234f/site/content/docs/chapter1.md',
  },
  fix: {
    variant: 'handshake',
    text: prose`The Master now waits until it has received every member’s subscription, instead of
      sleeping. It publishes only when all four are listening, however long D takes to start.`,
  },
  question: prose`Three members have stopped, and the Master waits for the fourth. Why does the
    fourth member not reply?`,
  source: masterServer('which “is dependant on all the classes described before”'),
  text: [
    prose`Members A, B and C are about to be joined by D. The Master publishes SYNC 1, which tells
      all members to stop. A, B and C stop and reply. The Master waits for D’s reply. D is running
      and connected, and waits for its first SYNC. But the Master published that SYNC before D
      subscribed.`,
    prose`A publisher sends messages only to its current subscribers. A subscription is itself a
      message and takes time to arrive. Anything published earlier is lost, and neither side gets an
      error. A common workaround is to *sleep* for a while after starting D. That works until D
      takes longer to start than the sleep lasts.`,
    prose`The Master knows which members it expects, so it can wait until each has subscribed before
      starting the resize. The repaired ring uses another approach: the Master resends SYNC 1 to
      members that have not replied. See the lesson *A member crashes*.`,
  ],
  footnote: prose`The document says that the Master depends on “Publisher and Subscriber”, but not
    why. We assume that SYNC is published. Here D takes 100 to 600 ms to subscribe, and the Master
    sleeps for 500 ms.`,
  advice: prose`The Subscriber is blocking, so it can be run in a thread, and will block until it
    receives data.`,
  challenge: prose`In the variant *sleep before publishing*, make D subscribe in time. What is the
    latest moment that works?`,
  goal: {
    variant: 'sleep',
    by: 'hand',
    edits: { kinds: ['timer', 'deliver', 'delay'] },
    keeps: ['the-ring-resumes'],
    why: prose`D had subscribed by the time the first SYNC was published. Any later would have been
      too late.`,
  },
  seed: 5,
  parameters: [],
  claims: [RING_STOPPED_FOREVER, THE_RING_RESUMES, THE_RESIZE_BEGINS],
  variants: [
    {
      id: 'sleep',
      title: 'sleep before publishing',
      kind: 'buggy',
      rule: 'The Master sleeps for 0.5 s before it publishes, to give D time to subscribe.',
      ends: 'stuck forever',
      expect: {
        ...allHold,
        'ring-stopped-for-ever': sometimes(21),
        'the-ring-resumes': sometimes(21),
      },
      story: [
        { ...subscribes, unless: begins },
        {
          when: begins,
          text: 'The Master has slept for half a second, and now tells all members to stop.',
          label: '“Stop” goes to subscribers',
        },
        {
          when: { ...subscription, peer: 'D', after: begins },
          unless: { ...begins, peer: 'D' },
          text: 'D’s subscription arrives only now, so D has missed *stop*, and no one resends it.',
          soFar: 'D’s subscription arrives only now, so D has missed *stop*.',
          label: 'Too late: D missed “stop”',
          looksBeyond: true,
        },
        {
          when: { violated: 'ring-stopped-for-ever' },
          text: prose`The Master waits for D’s reply, D waits for *stop*, and A, B and C have
            stopped and wait for the Master.`,
          label: 'All wait forever for D',
          looksBeyond: true,
        },
      ],
      otherwise: 'D subscribed in time.',
    },
    {
      id: 'handshake',
      title: 'subscription handshake',
      kind: 'fixed',
      rule: 'The Master publishes only after it has received all four subscriptions.',
      ends: 'resized',
      expect: allHold,
      story: [
        subscribes,
        {
          when: begins,
          text: prose`The Master tells the members to stop, which it may do only once all four have
            subscribed.`,
          label: 'Starts with all subscribed',
        },
        {
          when: { ...replyArrives(1), peer: 'D' },
          text: 'D has received *stop* like the others, and its reply reaches the Master.',
          label: 'D got “stop” and replies',
          looksBeyond: true,
        },
      ],
    },
  ],
};
