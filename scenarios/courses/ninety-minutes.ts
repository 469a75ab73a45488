/**
 * A single lecture with one theme: every component follows its rules, and the system still fails.
 */
import type { Pack } from '../../sim-core/teaching/pack.ts';
import { prose } from '../vocabulary.ts';

export const NINETY_MINUTES: Pack = {
  id: 'ninety-minutes',
  title: 'What can go wrong between two computers',
  text: prose`One ninety-minute lecture. Each lesson pauses before the deciding event. Let the class
    vote, then continue. In every lesson, each component behaves correctly and the system as a whole
    does not.`,
  steps: [
    {
      heading: 'A run is not a list',
      minutes: 4,
      text: prose`Open any lesson in the gallery and play it. Select an event. Its light cone
        contains everything that could have caused it, and events outside the cone are concurrent
        with it.`,
    },
    { heading: 'Who was first?' },
    {
      lesson: 'store/put-versus-update',
      minutes: 7,
      text: 'Vote before you continue. Then try another variant with the same seed.',
    },
    {
      lesson: 'store/shared-value',
      minutes: 5,
      text: 'The calls are the same, but the promise to the user differs. Is it still a conflict?',
    },
    {
      lesson: 'store/counter',
      minutes: 12,
      text: prose`One variant loses an increment silently, one detects the loss and one rejects the
        write. Which would you rather explain to a customer?`,
    },
    {
      lesson: 'store/two-entries',
      minutes: 8,
      text: 'Writing the version last looks correct. Find the flaw.',
    },
    { heading: 'No reply does not mean failure' },
    {
      lesson: 'store/lost-reply',
      minutes: 5,
      text: 'The client got no reply. What does it know?',
    },
    {
      lesson: 'rpc/executed-twice',
      minutes: 5,
      text: 'The client retries. What must the request carry to make that safe?',
    },
    { heading: 'Late and missed notifications' },
    {
      lesson: 'kvs/watch-chaining',
      minutes: 12,
      text: prose`A notification says that something changed, but does not report every change. Ask
        why a change was missed, and follow the causes.`,
    },
    {
      lesson: 'kvs/stale-follower',
      minutes: 6,
      text: 'A replica responds faster, but with stale data. Pass the version along.',
    },
    { heading: 'Crashed, or just slow?' },
    {
      lesson: 'locks/lease',
      minutes: 10,
      text: 'Pause the lock holder for slightly longer than its lease.',
    },
    {
      lesson: 'ring/master-dies',
      minutes: 6,
      text: 'Crash the only node that makes decisions. Which nodes can continue?',
    },
    {
      lesson: 'raft/leader-in-the-minority',
      minutes: 6,
      text: prose`The same problem in a system where other nodes can take over. What response did
        the client get, and was it true?`,
    },
    { heading: 'Your own systems' },
    {
      question: 'your-system',
      minutes: 4,
      ask: prose`Which system that you use or build could fail in one of these ways? Name it and
        describe what its users would see.`,
    },
    {
      lesson: 'store/put-as-lock',
      text: 'Homework: break the fix. Submit your answers as a file or a link.',
    },
  ],
};
