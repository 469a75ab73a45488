/** What was said to all is read after what was said to one. */
import {
  WAITS_FOR_EVER,
  WORK_IS_DONE,
  WORKS_AFTER_STOP,
} from '../../../sim-core/protocols/maro/call-claim-words.ts';
import { holds, prose, sometimes, type Lesson } from '../../vocabulary.ts';
import { SOURCE } from '../documents.ts';

const right = { 'works-after-stop': holds, 'waits-for-ever': holds, 'work-is-done': holds };

export const lesson: Lesson = {
  id: 'proxy/overtaken-stop',
  title: '“Stop”, and one more task',
  alsoCalled: [
    'message reordering',
    'priority inversion',
    'FIFO per channel',
    'two channels',
    'A worker that works on after “stop”',
  ],
  theme: 'notification',
  question: prose`The master tells all workers to stop, and then sends worker_1 one more task. Which
    message does worker_1 read first?`,
  source: { document: SOURCE, where: 'driver/zmq_driver.py, receive' },
  text: [
    prose`The master broadcasts \`stop\` to its workers. One more task for worker_1 was already
      prepared, and is sent a moment later. That should do no harm, because a worker that has
      stopped does not begin new tasks.`,
    prose`In MARO, each process has a *proxy* with two sockets for receiving: one for messages to
      this process only (unicast), and one for broadcasts. When the program asks for a message,
      **the proxy looks for unicast first, and for a broadcast only if there is none.** If worker_1
      was busy, both messages are waiting when it is done. It reads the task, works on it, and only
      then reads that it should stop.`,
    prose`Messages stay in order within each socket, but not between the two. If one message has to
      be read before another, send both in the same way.`,
  ],
  footnote: prose`As long as tasks keep coming, the message to stop is not read at all.`,
  advice: prose`Send messages that must be read in order through the same socket.`,
  isOurAdvice: true,
  challenge: prose`With *stop by broadcast*, find a run in which the message to stop is read in
    time.`,
  goal: {
    variant: 'broadcast',
    by: 'seed',
    keeps: ['works-after-stop'],
    why: prose`worker_1 was idle, and read the message to stop at once. So a test with little work
      passes.`,
  },
  seed: 1,
  parameters: [],
  picture: { messages: ['task', 'stop'] },
  claims: [WORKS_AFTER_STOP, WAITS_FOR_EVER, WORK_IS_DONE],
  variants: [
    {
      id: 'broadcast',
      title: 'stop by broadcast',
      ends: 'works on',
      expect: { ...right, 'works-after-stop': sometimes(38) },
      story: [
        {
          when: { kind: 'deliver', node: 'worker_1', type: 'stop' },
          text: 'The message to stop arrives. If worker_1 is busy, it reads no message now.',
        },
        {
          when: { violated: 'works-after-stop' },
          text: prose`worker_1 has finished, and two messages are waiting. It takes the task, which
            was sent later.`,
        },
      ],
      otherwise: 'worker_1 read the message to stop before the task.',
    },
    {
      id: 'unicast',
      title: 'stop by unicast, to each',
      ends: 'stops',
      expect: right,
      story: [
        {
          when: { kind: 'deliver', node: 'worker_1', type: 'stop' },
          text: prose`The message to stop goes through the same socket as the later task, and is
            read first.`,
        },
      ],
    },
  ],
};
