/** ZeroMQ's slow joiner in other clothes: a barrier that is one short. */
import {
  RING_STOPPED_FOR_EVER,
  THE_RESIZE_BEGINS,
  THE_RING_RESUMES,
} from '../../../sim-core/protocols/ring/claim-words.ts';
import { holds, prose, sometimes, type Beat, type Lesson } from '../../vocabulary.ts';
import { masterServer } from '../document.ts';

const listens: Beat = {
  when: { kind: 'deliver', node: 'Master', type: 'SUBSCRIBE' },
  text: 'D’s subscription arrives. From now on D gets the Master’s messages.',
};

const begins = { kind: 'send', node: 'Master', type: 'SYNC', data: { phase: 1 } } as const;

const well = {
  'ring-stopped-for-ever': holds,
  'the-ring-resumes': holds,
  'the-resize-begins': holds,
};

export const lesson: Lesson = {
  id: 'ring/slow-joiner',
  title: 'A member that is still starting',
  alsoCalled: [
    'slow joiner',
    'barrier',
    'publish and subscribe',
    'A member that subscribes too late',
  ],
  theme: 'waiting',
  question: prose`Three members have stopped, and the Master waits for the fourth. Why does that one
    not answer?`,
  source: masterServer('which “is dependant on all the classes described before”'),
  text: [
    prose`D is to join the members A, B and C. The Master publishes SYNC 1, which tells all to stop.
      A, B and C stop, and answer. The Master waits for D’s answer. D is running, and connected, and
      waits for its first SYNC. But the Master had published that before D subscribed.`,
    prose`A publisher sends its messages only to those that have subscribed. A subscription is a
      message, too, and takes some time. What was published before is lost, and neither side gets an
      error. A common solution is to *sleep* for a while after D has been started. That works until
      a start takes longer than the sleep.`,
    prose`The Master has a list of the members that it waits for. So it can wait until each of them
      has subscribed, and begin then. The repaired ring (see *A member dies*) does it in another
      way: it sends SYNC 1 again to members that have not answered.`,
  ],
  footnote: prose`The document says that the Master depends on “Publisher and Subscriber”, and not
    for what: that SYNC is published is our reading. Here it takes D 100 to 600 ms to subscribe, and
    the Master sleeps for 500 ms.`,
  advice: prose`The Subscriber is blocking, so it can be run in a thread, and will block until it receives
    data.`,
  challenge: prose`With *sleep*, let D subscribe in time. When is the last moment for that?`,
  goal: {
    variant: 'sleep',
    by: 'hand',
    keeps: ['the-ring-resumes'],
    why: prose`D had subscribed when the first SYNC was published. A moment later would have been
      too late.`,
  },
  seed: 5,
  parameters: [],
  picture: { messages: ['SYNC', 'SUBSCRIBE'] },
  claims: [RING_STOPPED_FOR_EVER, THE_RING_RESUMES, THE_RESIZE_BEGINS],
  variants: [
    {
      id: 'sleep',
      title: 'sleep',
      ends: 'stuck for ever',
      expect: {
        ...well,
        'ring-stopped-for-ever': sometimes(21),
        'the-ring-resumes': sometimes(21),
      },
      story: [
        { when: begins, text: 'The Master has slept for half a second. Now it tells all to stop.' },
        listens,
        {
          when: { violated: 'ring-stopped-for-ever' },
          text: prose`Three members have stopped. The Master waits for D’s answer, D waits for a
            SYNC, and the others wait for the Master.`,
        },
      ],
      otherwise: 'D had subscribed in time.',
    },
    {
      id: 'handshake',
      title: 'wait until all have subscribed',
      ends: 'resized',
      expect: well,
      story: [
        listens,
        { when: begins, text: 'All four have subscribed. Only now does the Master begin.' },
        {
          when: { kind: 'fact', node: 'D', type: 'believes', data: { value: 'is at work' } },
          text: 'D works with the others.',
        },
      ],
    },
  ],
};
