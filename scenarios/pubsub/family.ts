/** Family definition: title, sources, lessons and display names. */
import type { Family } from '../../sim-core/lesson/family.ts';
import { SOCKETS, ZEROMQ_WORDS } from '../shared/zeromq-words.ts';
import { FAULT_MODEL } from './fault-model.ts';
import { LABELS } from './lessons/labels.ts';
import { LESSONS } from './lessons.ts';
import { CORRECTIONS } from './corrections.ts';

export const FAMILY: Family = {
  id: 'pubsub',
  title: 'Pub-sub over ZeroMQ',
  about: 'Broadcasting to all subscribers over ZeroMQ’s PUB and SUB sockets.',
  declaresEvents: true,
  hasStrictRates: true,
  documents: ['Summary of My Explorative Work on the RPC Library', 'ZeroMQ guide'],
  lessons: LESSONS,
  faultModel: FAULT_MODEL,
  protocols: ['pubsub/protocol', 'shared/zeromq', 'shared/program'],
  corrections: CORRECTIONS,
  guide: {
    ...SOCKETS,
    steps: { routine: ['receive'] },
    labels: LABELS,
    words: {
      ...ZEROMQ_WORDS,
      states: {
        ...ZEROMQ_WORDS.states,
        // Hidden, because the operation bars above the lanes already show a blocked call.
        receiving: '',
        publishing: '',
        listening: '',
        pausing: '',
        counting: 'waits for subscribers',
        sending: 'blocked: queue full',
        'watching.hearing': '',
        'watching.missing': 'heartbeats missing',
        looking: 'processing',
        welcoming: 'acknowledging',
        dismissing: 'ignoring an old reply',
        over: 'done',
      },
      timers: {
        patience: 'heartbeat timeout',
        period: 'heartbeat interval',
        shift: 'stop time',
        grace: 'grace period',
        moment: 'processing',
        gap: 'pause',
      },
    },
    claims: {
      'nothing-left-out': 'a subscriber has no gaps after its first message',
      'publishing-begins': 'P publishes a number',
      'last-is-heard': 'every listening subscriber gets the last number',
      'all-is-published': 'P publishes all its messages',
    },
    happened: {
      'first-messages-missed': 'A subscriber missed the first messages',
      'slow-reader-has-gaps': 'The slow subscriber missed messages',
      'fast-reader-has-gaps': 'The fast subscriber missed messages',
      'all-wait-for-the-slowest': 'A full queue blocked the publisher',
      'heartbeat-not-sent': 'A live process was declared dead',
      'shutdown-hangs': 'A process did not stop when asked to',
    },
    exemptions: {
      'first-messages-missed': 'crashed subscribers are exempt',
      'last-is-heard': 'subscribers that get no number are exempt',
    },
    didNotHappen: {
      'first-messages-missed': 'No subscriber missed the first messages',
      'slow-reader-has-gaps': 'The slow subscriber missed no messages',
      'fast-reader-has-gaps': 'The fast subscriber missed no messages',
      'all-wait-for-the-slowest': 'No full queue blocked the publisher',
      'heartbeat-not-sent': 'No live process was declared dead for sending no heartbeat',
      'shutdown-hangs': 'No process failed to stop when asked to',
    },
    terms: {
      PUB: 'A ZeroMQ socket that sends each message to all subscribers.',
      XPUB: 'A PUB socket that also reports subscriptions to its program.',
      SUB: 'A ZeroMQ socket that receives the topics it has subscribed to.',
    },
  },
};
