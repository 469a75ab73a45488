/** An event is gone when it has passed; a key stays. */
import { CONTRACT } from '../../../sim-core/protocols/kvs/claim-words.ts';
import {
  EARLY_BIRD_NEVER_KNOWS,
  EVERYBODY_KNOWS,
  IT_IS_ANNOUNCED,
  LATE_JOINER_NEVER_KNOWS,
} from '../../../sim-core/protocols/kvs/maintenance-claim-words.ts';
import { holds, prose, sometimes, type Beat, type Lesson } from '../../vocabulary.ts';
import { kept } from '../instance.ts';

const written: Beat = {
  when: { kind: 'fact', type: 'committed' },
  text: 'The announcement is written into the KVS. It will still be there tomorrow.',
};

export const lesson: Lesson = {
  id: 'kvs/notify-and-persist',
  title: 'Notify and persist',
  alsoCalled: ['late subscriber', 'missed event', 'fire and forget'],
  theme: 'notification',
  question: 'Maintenance was announced a moment ago. How does a latecomer hear of it?',
  source: { document: 'Flux RFC 9', where: 'General Guidelines, L67–68' },
  text: [
    prose`An operator announces maintenance for tonight. Two workers, A and B, have to know. Each of
      them may come before the announcement, or after it.`,
    prose`An *event* reaches all that are listening, once. A worker that comes later hears nothing, and no error is raised: the publisher never learns who got it. A *key* stays. It can be watched,
      and then it does both: it notifies, and it persists.`,
    prose`There is a catch. A watch of a key that does not exist yet ends at once, with \`ENOENT\`. Now the workers that were there first are left out. Even one that comes afterwards may be too early, if its broker (its *rank*) has not heard yet. With the flag \`WAITCREATE\` a watch waits until the key is there.`,
  ],
  advice: prose`For data which should be persisted and produce a notification, prefer to write to
    the KVS in a way that supports watches.`,
  challenge: prose`In “key, waited for”, a worker whose connection breaks connects again, and watches again. Break what you like, but no worker. Can you make one miss the announcement for good?`,
  goal: {
    variant: 'waitcreate',
    by: 'hand',
    shows: [{ violated: 'everybody-knows' }],
    keeps: ['it-is-announced'],
    why: prose`A worker never hears of it, because its broker is gone for good. If only a connection breaks, or the broker comes back, the key is still there to be found.`,
  },
  seed: 4,
  parameters: [
    { name: 'late', title: 'Each comes within', unit: 'ms', least: 0, most: 500, usual: 60 },
  ],
  picture: {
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
      title: 'event only',
      ends: 'latecomers never know',
      expect: {
        'late-joiner-never-knows': sometimes(58),
        'everybody-knows': sometimes(58),
        'it-is-announced': holds,
      },
      story: [
        {
          when: { kind: 'send', type: 'maintenance' },
          text: 'The event goes down the tree, to all that are listening at this moment.',
        },
        {
          when: { violated: 'late-joiner-never-knows' },
          text: prose`This worker begins to listen when the event has passed. Events are not kept, so it will never know.`,
        },
      ],
      otherwise: 'Both workers heard the event this time.',
    },
    {
      id: 'watch',
      title: 'key, watched',
      ends: 'early ones never know',
      expect: {
        ...kept,
        'early-bird-never-knows': sometimes(65),
        'late-joiner-never-knows': sometimes(17),
        'everybody-knows': sometimes(74),
        'it-is-announced': holds,
      },
      story: [
        {
          when: { kind: 'step', enters: 'deaf' },
          text: prose`This worker wanted to watch a key that its rank does not have yet. \`ENOENT\`:
            the watch is over before it began.`,
        },
        written,
        {
          when: { kind: 'fact', type: 'believes' },
          text: 'A worker that watches the key after it was written finds it at once.',
        },
      ],
      otherwise: prose`Both workers found the key this time. In most runs at least one of them comes too early.`,
    },
    {
      id: 'waitcreate',
      title: 'key, waited for',
      ends: 'everybody knows',
      expect: {
        ...kept,
        'late-joiner-never-knows': holds,
        'early-bird-never-knows': holds,
        'everybody-knows': holds,
        'it-is-announced': holds,
      },
      story: [
        written,
        {
          when: { kind: 'fact', type: 'believes' },
          text: prose`A worker that waited for the key is told when it is there, and one that comes later finds it. It makes no difference which was first.`,
        },
        {
          when: { kind: 'fact', type: 'believes', nth: 2 },
          text: 'Both know.',
        },
      ],
    },
  ],
};
