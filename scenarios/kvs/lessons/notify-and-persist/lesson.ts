/** Lesson: events are transient and keys persist. */
import { CONTRACT } from '../../protocol/claims/words/claim-words.ts';
import {
  EARLY_BIRD_NEVER_KNOWS,
  EVERYBODY_KNOWS,
  IT_IS_ANNOUNCED,
  LATE_JOINER_NEVER_KNOWS,
} from '../../protocol/claims/words/maintenance-claim-words.ts';
import { holds, prose, sometimes, type Beat, type Lesson } from '../../../shared/vocabulary.ts';
import { contractHolds } from '../instance.ts';
import { believes } from '../patterns.ts';

const written: Beat = {
  when: { kind: 'fact', type: 'committed' },
  text: 'The announcement is written to the store, where it will still be tomorrow.',
  soFar: 'The announcement is written to the store.',
  label: 'The key is stored',
  looksBeyond: true,
};

function passesUnheard(rank: string, worker: string): Beat {
  return {
    when: { kind: 'deliver', node: rank, type: 'maintenance' },
    unless: { kind: 'deliver', node: rank, type: 'event.subscribe' },
    text: `The event reaches ${rank}, which has no subscription from ${worker} and drops it.`,
    label: `Dropped: ${worker} is not subscribed`,
  };
}

function receivesEvent(worker: string): Beat {
  return {
    when: believes(worker),
    text: `${worker} had subscribed in time, and receives the event.`,
    label: `${worker} gets the event`,
  };
}

export const lesson: Lesson = {
  id: 'kvs/notify-and-persist',
  title: 'Notify and persist',
  concept: 'Transient and durable messages',
  alsoCalled: ['late subscriber', 'missed event', 'fire and forget'],
  theme: 'notification',
  level: 'beginner',
  setting: prose`rank0, rank1 and rank2 are servers that relay events and hold a key-value store.
    The operator announces maintenance at rank0, and workers A and B listen at rank1 and rank2.`,
  explanation: prose`An event reaches only those who are subscribed when it passes, and the
    publisher never learns who missed it. News that a latecomer needs has to be stored, and the
    listener has to cope with being early too.`,
  reading: {
    title: 'Hohpe and Woolf, Enterprise Integration Patterns: Durable Subscriber',
    url: 'https://www.enterpriseintegrationpatterns.com/patterns/messaging/DurableSubscription.html',
  },
  fix: {
    variant: 'waitcreate',
    text: prose`The announcement is now stored in a key, and each worker’s watch waits until that
      key exists. An early worker is notified, and a late worker finds the value, so the order no
      longer matters.`,
  },
  question: 'Maintenance was announced a moment ago. How does a worker that joins late find out?',
  source: { document: 'Flux RFC 9', where: 'General Guidelines, L67–68' },
  text: [
    prose`An operator announces maintenance for tonight. Two workers, A and B, have to know. Each
      may join before or after the announcement.`,
    prose`An *event* reaches all current subscribers once. A worker that joins later receives
      nothing, and there is no error, because the publisher never learns who got the event. A *key*
      persists. It can also be watched, so it provides both notification and persistence.`,
    prose`There is a catch. A watch on a key that does not exist yet ends immediately with
      \`ENOENT\`, so now the early workers miss out. Even a worker that joins after the write may be
      too early, if its broker (its *rank*) is behind. With the flag \`WAITCREATE\`, a watch waits
      until the key exists.`,
  ],
  advice: prose`For data which should be persisted and produce a notification, prefer to write to
    the KVS in a way that supports watches.`,
  challenge: prose`In the variant *watch that waits for the key*, a worker whose connection breaks
    reconnects and watches again. Break anything except a worker. Can you make a worker miss the
    announcement permanently?`,
  goal: {
    variant: 'waitcreate',
    by: 'hand',
    edits: { spares: ['A', 'B'] },
    shows: [{ violated: 'everybody-knows' }],
    keeps: ['it-is-announced'],
    why: prose`A worker never finds out, because its broker is down permanently. If only a
      connection breaks, or the broker restarts, the worker still finds the key.`,
  },
  seed: 4,
  parameters: [
    { name: 'late', title: 'Workers join within', unit: 'ms', least: 0, most: 500, usual: 60 },
  ],
  picture: {
    lanes: { A: 'worker', B: 'worker', rank0: 'server', brokers: 'server' },
    messages: [
      'maintenance',
      'event.subscribe',
      'event.publish',
      'kvs.commit',
      'kvs.namespace-primary-setroot',
      'kvs-watch.lookup',
      'kvs-watch.lookup response',
    ],
  },
  claims: [
    EARLY_BIRD_NEVER_KNOWS,
    LATE_JOINER_NEVER_KNOWS,
    EVERYBODY_KNOWS,
    IT_IS_ANNOUNCED,
    ...CONTRACT,
  ],
  variants: [
    {
      id: 'event',
      title: 'transient event',
      kind: 'buggy',
      rule: prose`The announcement is one event, which each server passes to its current
        subscribers and does not store.`,
      ends: 'late joiners miss it',
      expect: {
        'late-joiner-never-knows': sometimes(58),
        'everybody-knows': sometimes(58),
        'it-is-announced': holds,
      },
      story: [
        {
          when: { kind: 'send', type: 'maintenance' },
          text: 'rank0 sends the event down the tree, for all current subscribers.',
          label: 'Sent once, and not stored',
        },
        passesUnheard('rank1', 'A'),
        passesUnheard('rank2', 'B'),
        ...['A', 'B'].map(receivesEvent),
        {
          when: { violated: 'late-joiner-never-knows' },
          text: prose`{node}’s subscription arrives after the event has passed, and events are not
            stored, so {node} will never know of it.`,
          label: 'Subscribes too late',
          looksBeyond: true,
        },
      ],
      otherwise: 'Both workers received the event this time.',
    },
    {
      id: 'watch',
      title: 'watch on a stored key',
      kind: 'tempting',
      rule: prose`The announcement creates a key that the workers watch, and a watch on a key that
        does not exist yet fails for good.`,
      ends: 'early joiners miss it',
      expect: {
        ...contractHolds,
        'early-bird-never-knows': sometimes(65),
        'late-joiner-never-knows': sometimes(17),
        'everybody-knows': sometimes(74),
        'it-is-announced': holds,
      },
      story: [
        {
          when: { kind: 'step', enters: 'deaf' },
          text: prose`{node} tried to watch a key that its rank did not have yet, so the watch ends
            immediately with \`ENOENT\`.`,
          label: 'Too early: the watch ends',
        },
        written,
        {
          when: { kind: 'fact', type: 'believes' },
          text: '{node} started its watch after the key was written, and finds the announcement.',
          label: 'A later watch finds the key',
        },
      ],
      otherwise: prose`Both workers found the key this time. In most runs at least one of them joins
        too early.`,
    },
    {
      id: 'waitcreate',
      title: 'watch that waits for the key',
      kind: 'fixed',
      rule: prose`The announcement creates a key that the workers watch, and a watch waits until
        its key exists (\`WAITCREATE\`).`,
      ends: 'both know',
      expect: {
        ...contractHolds,
        'late-joiner-never-knows': holds,
        'early-bird-never-knows': holds,
        'everybody-knows': holds,
        'it-is-announced': holds,
      },
      story: [
        written,
        {
          when: { kind: 'fact', type: 'believes' },
          text: prose`{node} knows, and the order does not matter: a worker that waits for the key
            is notified, and one that joins later finds it.`,
          label: '{node} knows',
        },
        {
          when: { kind: 'fact', type: 'believes', nth: 2 },
          text: '{node} knows too, so both workers know.',
          label: 'Both workers know',
          looksBeyond: true,
        },
      ],
    },
  ],
};
