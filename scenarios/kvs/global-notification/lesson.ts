/** All ranks are to know of something: by one event, or by a watch each. */
import { CONTRACT } from '../../../sim-core/protocols/kvs/claim-words.ts';
import {
  EVERYBODY_KNOWS,
  IT_IS_ANNOUNCED,
  MESSAGES,
  TOLD_THAT_AND_NOT_WHAT,
  UNTIL_THE_LAST_KNEW,
} from '../../../sim-core/protocols/kvs/maintenance-claim-words.ts';
import { breaks, holds, prose, sometimes, type Lesson } from '../../vocabulary.ts';
import { kept } from '../instance.ts';

export const lesson: Lesson = {
  id: 'kvs/global-notification',
  title: 'Telling everybody',
  alsoCalled: ['broadcast', 'fan-out', 'push versus pull'],
  theme: 'notification',
  question:
    'All ranks (Flux’s brokers) must know of tonight’s maintenance. How many messages does that take?',
  source: { document: 'Flux RFC 9', where: 'General Guidelines, L65' },
  text: [
    prose`An operator at a leaf of the tree announces maintenance, and a module on every rank has to
      know. Either the announcement is written into the KVS, and every rank watches the key, or it is an event.`,
    prose`A watch only tells a rank that there is a new root, and which keys have changed. *What* is
      in them now it has to ask for, each rank from the one above. An event brings everything with
      it, and passes each connection once.`,
    prose`But an event is gone when it has passed. What must be found later belongs in the KVS: see
      “Notify and persist”.`,
  ],
  advice: 'For global notifications, prefer events.',
  challenge: prose`Double the brokers. Which grows faster, the number of messages or the time until
    the last one knows?`,
  goal: {
    variant: 'watches',
    by: { brokers: [14, 31] },
    keeps: ['it-is-announced'],
    why: prose`The messages: twice the brokers, twice as many. The time grows only with the depth
      of the tree.`,
  },
  seed: 1,
  parameters: [
    { name: 'brokers', title: 'Brokers', unit: 'servers', least: 3, most: 31, usual: 7 },
  ],
  claims: [TOLD_THAT_AND_NOT_WHAT, EVERYBODY_KNOWS, IT_IS_ANNOUNCED, ...CONTRACT],
  measures: [MESSAGES, UNTIL_THE_LAST_KNEW],
  pairs: [
    {
      name: 'fewer-messages',
      sentence: 'One event takes fewer messages than a watch on every rank.',
      measure: 'messages',
      less: 'event',
      than: 'watches',
      expect: holds,
    },
    {
      name: 'sooner-for-the-last',
      sentence: 'With an event the last rank knows sooner.',
      measure: 'until-the-last-knew',
      less: 'event',
      than: 'watches',
      expect: sometimes(2),
    },
  ],
  variants: [
    {
      id: 'watches',
      title: 'a watch on every rank',
      ends: 'every rank asks',
      expect: {
        ...kept,
        'told-that-and-not-what': breaks,
        'everybody-knows': holds,
        'it-is-announced': holds,
      },
      story: [
        {
          when: { kind: 'fact', type: 'committed' },
          text: prose`Rank 0 has committed the key. Every rank is sent the number of the new
            version, and the names of the keys that changed.`,
        },
        {
          when: { kind: 'send', type: 'kvs.load' },
          text: prose`A rank looks at the new version, and does not have what is in it. It asks the
            rank above, which may have to ask in turn.`,
        },
        {
          when: { violated: 'told-that-and-not-what' },
          text: prose`The first rank that had to ask knows now. It had been told before that
            something had changed, and could do nothing with that.`,
        },
      ],
    },
    {
      id: 'event',
      title: 'one event',
      ends: 'everybody knows',
      expect: {
        'told-that-and-not-what': holds,
        'everybody-knows': holds,
        'it-is-announced': holds,
      },
      story: [
        {
          when: { kind: 'send', node: 'operator' },
          text: 'The operator asks rank 0 to publish the event: no other rank may.',
        },
        {
          when: { kind: 'send', type: 'maintenance' },
          text: prose`The event sets out, with everything in it that there is to say. Each broker
            passes it on to those below.`,
        },
        {
          when: { kind: 'fact', type: 'believes', nth: 3 },
          text: 'A rank that has the event knows: there is nothing to ask.',
        },
      ],
    },
  ],
};
