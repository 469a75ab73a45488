/** All sleep for 3 s, so that all are there; and none of them is. */
import { ALL_ASK, WAITS_FOR_EVER } from '../../../sim-core/protocols/maro/call-claim-words.ts';
import { BROADCAST_IS_MISSED } from '../../../sim-core/protocols/maro/process-claim-words.ts';
import { holds, prose, sometimes, type Beat, type Lesson } from '../../vocabulary.ts';
import { SOURCE } from '../documents.ts';

const right = { 'broadcast-is-missed': holds, 'waits-for-ever': holds, 'all-ask': holds };

const early: Beat = {
  when: { violated: 'broadcast-is-missed' },
  text: prose`The master has slept, and broadcasts. A worker that is still asleep is connected, but
    has not subscribed yet, and misses the message. The master’s call waits for an answer from each
    worker, so it waits for ever.`,
};

export const lesson: Lesson = {
  id: 'proxy/slow-joiner',
  title: 'A message to all, after a sleep',
  alsoCalled: [
    'slow joiner',
    'late subscriber',
    'sleep as synchronisation',
    'A broadcast that waits for ever',
  ],
  theme: 'notification',
  question: prose`The master and its workers each sleep for a while, so that all are ready. Then the
    master sends a message to all. Will all workers get it?`,
  source: { document: SOURCE, where: 'proxy.py, _join' },
  text: [
    prose`A subscriber that has just connected misses the first messages (\`pubsub/slow-joiner\`).
      MARO’s source says “TODO: Handle slow joiner for PUB/SUB”, and sleeps for 3 s. Each process
      has a *proxy* for its messages, which connects, sleeps, and only then lets its program
      begin.`,
    prose`But the workers’ proxies sleep, too, and a worker subscribes only when its program first
      reads a message, which is after the sleep. **Both sides sleep equally long, so the sleep does
      not help.** What matters is which process found the others first. Mostly that is the one that
      came last, because it finds all others at once, and the others have to look again. If that is
      the master, it sends its message to workers that are still asleep.`,
    prose`For the same reason, it does not help to sleep longer. What helps is to broadcast a
      *hello* again and again until each worker has answered. A worker that answers has
      subscribed.`,
  ],
  footnote: prose`\`scatter\` does not have this problem: messages to single workers wait in a queue
    until they are read.`,
  advice: prose`Wait for an answer from each, not for a fixed time.`,
  isOurAdvice: true,
  challenge: prose`With *all sleep 3 s*, find a run in which both workers get the broadcast.`,
  goal: {
    variant: 'sleep',
    by: 'seed',
    keeps: ['broadcast-is-missed', 'waits-for-ever'],
    why: prose`A worker came last. As long as you start the master first, you will not see the
      mistake.`,
  },
  seed: 1,
  parameters: [],
  picture: { messages: ['zmtp.subscribe', 'hello', 'here', 'begin'] },
  claims: [BROADCAST_IS_MISSED, WAITS_FOR_EVER, ALL_ASK],
  variants: [
    {
      id: 'sleep',
      title: 'all sleep 3 s',
      ends: 'not all get it',
      expect: { ...right, 'broadcast-is-missed': sometimes(43), 'waits-for-ever': sometimes(43) },
      story: [early],
      otherwise: 'When the master woke up, all workers had subscribed.',
    },
    {
      id: 'sleep-longer',
      title: 'all sleep 10 s',
      ends: 'the same, later',
      expect: { ...right, 'broadcast-is-missed': sometimes(43), 'waits-for-ever': sometimes(43) },
      story: [early],
      otherwise: 'When the master woke up, all workers had subscribed.',
    },
    {
      id: 'handshake',
      title: 'hello, until each has answered',
      ends: 'all get it',
      expect: right,
      story: [
        {
          when: { kind: 'deliver', node: 'master', type: 'here' },
          text: 'A worker answers. It has got a hello, so it will also get the next messages.',
        },
        {
          when: { kind: 'begin', type: 'broadcast' },
          text: 'Each worker has answered. Now the master sends its message.',
        },
      ],
    },
  ],
};
