/** The same calls over another driver. */
import {
  OUT_OF_ORDER,
  TASK_LOST,
  WORKER_IS_ONLINE,
} from '../../../sim-core/protocols/maro/process-claim-words.ts';
import { breaks, holds, prose, sometimes, type Lesson } from '../../vocabulary.ts';
import { COMMUNICATION } from '../documents.ts';

export const lesson: Lesson = {
  id: 'proxy/driver',
  title: 'The same calls over another network',
  alsoCalled: ['TCP and UDP', 'leaky abstraction', 'delivery guarantee', 'transport'],
  theme: 'notification',
  question: prose`worker_1 cannot be reached for 50 ms, and the master sends it tasks. Will it get
    them?`,
  source: { document: COMMUNICATION, where: 'Proxy' },
  text: [
    prose`MARO’s manual says: “Proxy provides a uniformed communication interface, the underlying
      driver is pluggable based on the real requirements.” There is only one driver so far, which
      uses ZeroMQ. Here the same program also runs over another one, with plain datagrams, as in
      UDP.`,
    prose`The calls are the same, and so is what they return. But **programs rely on more than
      that.** ZeroMQ keeps messages that cannot be delivered now, connects again, and sends them in
      order. A datagram is sent only once. If the receiver cannot be reached, it is lost, and a
      later datagram may arrive before an earlier one.`,
    prose`The call \`isend\` returns the same in both cases. So if you change the driver, you get no
      error, and lose tasks.`,
  ],
  footnote: prose`MARO has no driver for datagrams: this one is ours, with the same calls. ZeroMQ
    also loses messages that are on their way when a connection breaks. That nothing else is lost
    was checked with many seeds here, and, as long as the worker can be reached, in every possible
    order of events.`,
  advice: prose`Write down what an interface promises, not only its calls.`,
  isOurAdvice: true,
  challenge: prose`With *ZeroMQ*, change one thing so that a task is lost.`,
  goal: {
    variant: 'zeromq',
    by: 'hand',
    shows: [{ violated: 'task-lost' }],
    keeps: ['worker-is-online'],
    why: prose`A message that has left the queue, and has not arrived yet, is not kept anywhere. A
      queue at the sender does not prove that a message was received.`,
  },
  seed: 1,
  parameters: [
    {
      name: 'away',
      title: 'worker_1 cannot be reached for',
      unit: 'ms',
      least: 1,
      most: 1000,
      usual: 50,
    },
  ],
  picture: { messages: ['task'] },
  claims: [TASK_LOST, OUT_OF_ORDER, WORKER_IS_ONLINE],
  variants: [
    {
      id: 'datagrams',
      title: 'datagrams',
      ends: 'lost, and out of order',
      expect: { 'task-lost': breaks, 'out-of-order': sometimes(33), 'worker-is-online': holds },
      story: [
        {
          when: { kind: 'lose', why: 'partition' },
          text: 'worker_1 cannot be reached. Tasks that are sent to it now are lost.',
        },
        {
          when: { violated: 'task-lost' },
          text: prose`Some tasks have never arrived. The master does not know that, and does not
            send them again.`,
        },
      ],
      otherwise: 'Each task has arrived this time.',
    },
    {
      id: 'zeromq',
      title: 'ZeroMQ',
      ends: 'later, and in order',
      expect: { 'task-lost': holds, 'out-of-order': holds, 'worker-is-online': holds },
      story: [
        {
          when: { kind: 'partition' },
          text: prose`worker_1 cannot be reached. Tasks that are sent to it now wait in the master’s
            socket.`,
        },
        {
          when: { kind: 'heal' },
          text: 'worker_1 can be reached again, and the waiting tasks arrive in order.',
        },
      ],
    },
  ],
};
