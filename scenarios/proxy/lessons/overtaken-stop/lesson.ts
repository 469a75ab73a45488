/** Lesson: a unicast message is read before an earlier broadcast. */
import {
  WAITS_FOREVER,
  WORK_IS_DONE,
  WORKS_AFTER_STOP,
} from '../../protocol/claims/call-claim-words.ts';
import { holds, prose, sometimes, type Beat, type Lesson } from '../../../shared/vocabulary.ts';
import { SOURCE } from '../documents.ts';

const allHold = { 'works-after-stop': holds, 'waits-for-ever': holds, 'work-is-done': holds };

const stops: Beat = {
  when: { kind: 'send', node: 'worker_1', type: 'check_out' },
  unless: { kind: 'begin', node: 'worker_1', type: 'work', nth: 2 },
  text: 'worker_1 reads the stop message and quits without starting task 3.',
  label: 'Stops before task 3',
};

export const lesson: Lesson = {
  id: 'proxy/overtaken-stop',
  title: '“Stop”, and one more task',
  concept: 'FIFO ordering',
  alsoCalled: [
    'message reordering',
    'priority inversion',
    'FIFO per channel',
    'two channels',
    'A worker that keeps working after “stop”',
  ],
  theme: 'notification',
  level: 'intermediate',
  setting: prose`The master gives tasks to worker_1 and worker_2. A worker reads one message at a
    time, only when it is idle, and quits when it reads “stop”.`,
  explanation: prose`FIFO order holds within one channel, not across channels. If a receiver
    merges two queues by priority, a later message can overtake an earlier one, even though one
    sender sent both and the network reordered nothing.`,
  reading: {
    title: 'Akka, Message send semantics',
    url: 'https://doc.akka.io/docs/akka/2.0.5/general/message-send-semantics.html',
  },
  fix: {
    variant: 'unicast',
    text: prose`The master now sends “stop” to each worker through the same queue as its tasks.
      That queue is FIFO, so a later task cannot overtake it.`,
  },
  question: prose`The master broadcasts “stop” and then sends worker_1 one more task. Which message
    does worker_1 read first?`,
  source: { document: SOURCE, where: 'driver/zmq_driver.py, receive' },
  text: [
    prose`The master broadcasts \`stop\` to its workers. One more task for worker_1 was already
      prepared and is sent a moment later. That should be harmless, because a worker that has
      stopped does not start new tasks.`,
    prose`In MARO, each process has a *proxy* with two receiving sockets: one for messages to this
      process only (unicast) and one for broadcasts. When the program asks for a message, **the
      proxy checks the unicast socket first, and reads a broadcast only if that socket is empty.**
      If worker_1 was busy, both messages are waiting when it finishes. It reads the task, does it,
      and only then reads the stop message.`,
    prose`Messages stay in order within each socket, but not across the two. If one message has to
      be read before another, send both the same way.`,
  ],
  footnote: prose`As long as tasks keep arriving, the stop message is never read.`,
  advice: prose`Send messages that must be read in order through the same socket.`,
  isOurAdvice: true,
  challenge: prose`In the variant *two queues: stop by broadcast*, find a run in which the stop
    message is read in time.`,
  goal: {
    variant: 'broadcast',
    by: 'seed',
    keeps: ['works-after-stop'],
    why: prose`worker_1 was idle and read the stop message immediately. So a test under light load
      passes.`,
  },
  seed: 1,
  parameters: [],
  claims: [WORKS_AFTER_STOP, WAITS_FOREVER, WORK_IS_DONE],
  variants: [
    {
      id: 'broadcast',
      title: 'two queues: stop by broadcast',
      kind: 'buggy',
      rule: prose`Tasks and broadcasts such as “stop” wait in two separate queues, and a worker
        reads a broadcast only if its task queue is empty.`,
      ends: 'keeps working',
      expect: { ...allHold, 'works-after-stop': sometimes(38) },
      story: [
        {
          when: { kind: 'send', node: 'master', type: 'stop' },
          text: 'The master broadcasts the stop message, and then sends worker_1 one more task.',
          soFar: 'The master broadcasts the stop message.',
          label: 'Sends stop, then task 3',
          looksBeyond: true,
        },
        {
          when: { kind: 'deliver', node: 'worker_1', type: 'stop' },
          text: 'The stop message arrives, and stays unread for now if worker_1 is busy.',
          label: 'Stop enters a second queue',
        },
        {
          when: { violated: 'works-after-stop' },
          text: prose`worker_1 has finished, and of the two waiting messages it takes the task,
            which was sent later.`,
          label: 'Reads task 3 before stop',
          messages: [{ kind: 'send', node: 'master', type: 'task', nth: 3 }],
        },
        stops,
      ],
      otherwise: 'worker_1 read the stop message before the task.',
    },
    {
      id: 'unicast',
      title: 'one queue: stop by unicast',
      kind: 'fixed',
      rule: '“stop” is sent to each worker separately, through the same FIFO queue as its tasks.',
      ends: 'stops',
      expect: allHold,
      story: [
        {
          when: { kind: 'send', node: 'master', type: 'stop' },
          text: 'The master sends each worker “stop”, and then sends worker_1 one more task.',
          soFar: 'The master sends each worker “stop”.',
          label: 'Sends stop, then task 3',
          looksBeyond: true,
        },
        {
          when: { kind: 'deliver', node: 'worker_1', type: 'stop' },
          text: prose`The stop message goes through the same queue as the later task, so it is read
            first.`,
          soFar: prose`The stop message goes through the same queue as the tasks, so no later task
            can overtake it.`,
          label: 'Stop is ahead of task 3',
          looksBeyond: true,
        },
        stops,
      ],
    },
  ],
};
