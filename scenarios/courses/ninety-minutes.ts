/**
 * A single lecture with one theme: every component follows its rules, and the system still fails.
 */
import type { Pack } from '../../sim-core/teaching/pack.ts';
import { prose } from '../shared/vocabulary.ts';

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
      text: prose`Take the three-minute tour (#/tour). It shows how to read the diagram and how to
        drop a message.`,
    },
    { heading: 'Who was first?' },
    {
      lesson: 'store/put-versus-update',
      minutes: 7,
      text: 'Vote before you continue. What does an ok promise a client, and for how long?',
    },
    {
      lesson: 'store/shared-value',
      minutes: 5,
      text: 'The calls are the same, but the promise to the user differs. Is it still a conflict?',
    },
    {
      lesson: 'store/counter',
      minutes: 12,
      text: prose`List the orders in which the reads and writes can arrive. Afterwards, compare the
        three variants. Which would you rather explain to a customer?`,
    },
    {
      lesson: 'store/two-entries',
      minutes: 8,
      text: 'Vote first. Then have the room propose a protocol, and test it against the variants.',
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
      text: 'List the reasons why a reply can be missing. How far did the server get in each case?',
    },
    { heading: 'Late and missed notifications' },
    {
      lesson: 'kvs/watch-chaining',
      minutes: 12,
      text: prose`Ask what a watch promises. Afterwards, select JSC’s first notification of a state
        and follow its causes.`,
    },
    {
      lesson: 'kvs/stale-follower',
      minutes: 6,
      text: 'Which replicas are known to have the write when A gets its acknowledgement?',
    },
    { heading: 'Crashed, or just slow?' },
    {
      lesson: 'locks/lease',
      minutes: 10,
      text: 'Who knows that the lease has ended, and when does each of them find out?',
    },
    {
      lesson: 'ring/master-dies',
      minutes: 6,
      text: 'What does a stopped member know, and what could it safely do alone?',
    },
    {
      lesson: 'raft/leader-in-the-minority',
      minutes: 6,
      text: prose`Here other nodes can take over. Count the servers on each side. What does a leader
        need before it replies?`,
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
      text: prose`Homework: answer the question, and then try to break “lease”. Submit your answers
        as a file or a link.`,
    },
  ],
};
