/** What this family is, what it teaches, and how its runs are to be read. */
import type { Family } from '../../sim-core/run/family.ts';
import { SOCKETS, ZEROMQ_WORDS } from '../zeromq-words.ts';
import { LESSONS } from './lessons.ts';

export const FAMILY: Family = {
  id: 'pubsub',
  title: 'Publish and subscribe',
  about: 'One message for all subscribers, over ZeroMQ’s PUB and SUB sockets.',
  place: 5,
  documents: ['Summary of My Explorative Work on the RPC Library', 'ZeroMQ guide'],
  lessons: LESSONS,
  protocols: ['pubsub', 'zeromq', 'program'],
  guide: {
    ...SOCKETS,
    words: {
      ...ZEROMQ_WORDS,
      states: {
        ...ZEROMQ_WORDS.states,
        // The bars above the lanes say that a call waits.
        receiving: '',
        publishing: '',
        listening: '',
        sending: 'waits for room',
        'watching.hearing': '',
        'watching.missing': 'misses heartbeats',
      },
    },
    claims: {
      'nothing-left-out': 'a subscriber misses nothing after its first message',
      'publishing-begins': 'P publishes its messages',
      'last-is-heard': 'a subscriber gets the last message',
      'all-is-published': 'P publishes all its messages',
    },
    happened: {
      'first-messages-missed': 'A subscriber missed the first messages',
      'slow-reader-has-gaps': 'The slow subscriber missed messages',
      'fast-reader-has-gaps': 'The fast subscriber missed messages',
      'all-wait-for-the-slowest': 'All had to wait for the slowest',
      'heartbeat-not-sent': 'A living process was taken for dead',
      'shutdown-hangs': 'A process did not stop when it was told to',
    },
    terms: {
      PUB: 'A ZeroMQ socket that sends to all who subscribed.',
      XPUB: 'A PUB socket that is also told who subscribes.',
      SUB: 'A ZeroMQ socket that receives what it subscribed to.',
    },
  },
};
