/** Lesson: notifying all ranks with one event, or with a watch on each rank. */
import { CONTRACT } from '../../protocol/claims/words/claim-words.ts';
import {
  EVERYBODY_KNOWS,
  IT_IS_ANNOUNCED,
  MESSAGES,
  NOTIFIED_WITHOUT_VALUE,
  PROPAGATION_TIME,
} from '../../protocol/claims/words/maintenance-claim-words.ts';
import {
  breaks,
  holds,
  observed,
  prose,
  sometimes,
  type Lesson,
} from '../../../shared/vocabulary.ts';
import { contractHolds } from '../instance.ts';

export const lesson: Lesson = {
  id: 'kvs/global-notification',
  title: 'Notifying every server',
  concept: 'Push versus pull',
  alsoCalled: [
    'Notifying every rank',
    'broadcast',
    'fan-out',
    'push versus pull',
    'Telling everybody',
  ],
  theme: 'notification',
  level: 'beginner',
  setting: prose`The ranks are servers that form a binary tree with rank0 at the root, and each
    message travels one hop. The operator, at a leaf, sends rank0 an announcement that every rank
    needs.`,
  explanation: prose`A notification that says only “something changed” makes every receiver pull
    the data, at the cost of a request and a reply each. Pushing the data with the notification
    takes one message per receiver.`,
  reading: {
    title: 'Azure Architecture Center, Event-driven architecture style',
    url: 'https://learn.microsoft.com/azure/architecture/guide/architecture-styles/event-driven',
  },
  fix: {
    variant: 'event',
    text: prose`The announcement is now an event that carries the data, so it crosses each link
      once and no rank has to fetch anything. The price is that events are not stored, so a rank
      that joins later misses it.`,
  },
  question:
    'Every server in a tree must learn of tonight’s maintenance. How many messages does that take?',
  source: { document: 'Flux RFC 9', where: 'General Guidelines, L65' },
  text: [
    prose`An operator at a leaf of the broker tree announces maintenance, and a module on every rank
      (broker) has to learn of it. The announcement is either written to a KVS key that every rank
      watches, or published as an event.`,
    prose`A watch only tells a rank that there is a new root and which keys have changed. Each rank
      has to fetch the new *values* from its parent. An event carries its whole payload and crosses
      each connection once.`,
    prose`But events are not stored. Data that must be found later belongs in the KVS. See the
      lesson *Notify and persist*.`,
  ],
  advice: 'For global notifications, prefer events.',
  challenge: prose`Double the number of brokers. Which grows faster, the number of messages or the
    time until the last rank knows?`,
  goal: {
    variant: 'watches',
    by: { brokers: [14, 31] },
    keeps: ['it-is-announced'],
    why: prose`The number of messages: twice as many brokers need twice as many messages. The time
      grows only with the depth of the tree.`,
  },
  seed: 1,
  parameters: [
    { name: 'brokers', title: 'Brokers', unit: 'servers', least: 3, most: 31, usual: 7 },
  ],
  picture: {
    lanes: { rank0: 'root', brokers: 'server' },
    labels: {
      messages: {
        'kvs.load': ['fetch the value', 'fetch'],
        'kvs.load response': [
          'maintenance={object.data.maintenance.data}',
          '{object.data.maintenance.data}',
        ],
      },
    },
  },
  claims: [NOTIFIED_WITHOUT_VALUE, EVERYBODY_KNOWS, IT_IS_ANNOUNCED, ...CONTRACT],
  measures: [MESSAGES, PROPAGATION_TIME],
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
      sentence: 'With an event, the last rank knows sooner.',
      measure: 'until-the-last-knew',
      less: 'event',
      than: 'watches',
      expect: sometimes(2),
    },
  ],
  variants: [
    {
      id: 'watches',
      title: 'notify, then pull',
      kind: 'correct',
      rule: prose`rank0 stores it in a key and sends a notice without the value down the tree;
        each rank then requests the value from its parent.`,
      ends: 'every rank fetches',
      expect: {
        ...contractHolds,
        'told-that-and-not-what': observed(breaks),
        'everybody-knows': holds,
        'it-is-announced': holds,
      },
      story: [
        {
          when: { kind: 'fact', type: 'committed' },
          text: prose`rank0 has committed the key, and sends every rank the new version number and
            the names of the changed keys.`,
          label: 'Announces the key, no value',
          looksBeyond: true,
        },
        {
          when: { kind: 'send', type: 'kvs.load' },
          text: prose`{node} hears of the new version but lacks the value, so it asks its parent,
            {peer}.`,
          label: 'Must fetch the value',
        },
        {
          when: { violated: 'told-that-and-not-what' },
          text: prose`{node} now has the value, which it had to fetch because the notification said
            only that something had changed.`,
          label: 'Knows only after a fetch',
        },
        {
          when: { kind: 'fact', type: 'believes', nth: 7 },
          text: prose`Seven ranks have the value, and all but rank0 needed a request and a response
            for it.`,
          label: 'Six ranks had to fetch it',
          looksBeyond: true,
        },
      ],
    },
    {
      id: 'event',
      title: 'push the data in an event',
      kind: 'fixed',
      rule: prose`rank0 replies to the operator, and sends an event that contains the whole
        announcement down the tree.`,
      ends: 'every rank knows',
      expect: {
        'told-that-and-not-what': holds,
        'everybody-knows': holds,
        'it-is-announced': holds,
      },
      story: [
        {
          when: { kind: 'send', node: 'operator' },
          text: 'The operator asks rank0 to publish the event, since no other rank may publish.',
          label: 'Asks rank0 to publish',
        },
        {
          when: { kind: 'send', type: 'maintenance' },
          text: prose`The event carries the whole announcement, and each rank forwards it to its
            children.`,
          label: 'The event carries the value',
          looksBeyond: true,
        },
        {
          when: { kind: 'fact', type: 'believes', nth: 3 },
          text: '{node} has received the event, and has nothing more to fetch.',
          label: 'Nothing to fetch',
        },
        {
          when: { kind: 'fact', type: 'believes', nth: 7 },
          text: 'Seven ranks have the value, and none had to ask for it.',
          label: 'Seven ranks know',
          looksBeyond: true,
        },
      ],
    },
  ],
};
