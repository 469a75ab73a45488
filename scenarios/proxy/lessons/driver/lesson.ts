/** Lesson: the same calls over a different driver. */
import {
  OUT_OF_ORDER,
  TASK_LOST,
  WORKER_IS_ONLINE,
} from '../../protocol/claims/process-claim-words.ts';
import { breaks, holds, prose, sometimes, type Lesson } from '../../../shared/vocabulary.ts';
import { COMMUNICATION } from '../documents.ts';

export const lesson: Lesson = {
  id: 'proxy/driver',
  title: 'One interface, two transports',
  concept: 'Delivery guarantees',
  alsoCalled: [
    'TCP and UDP',
    'leaky abstraction',
    'delivery guarantee',
    'transport',
    'The same calls over another network',
  ],
  theme: 'notification',
  level: 'beginner',
  setting: prose`The master sends tasks to worker_1 through a library with a replaceable transport,
    and never resends them itself. Each message takes 1 to 10 ms, and only an outage can make it
    later or lose it.`,
  explanation: prose`Two transports can offer the same calls but different guarantees. A TCP
    connection retransmits and keeps messages in order, whereas a datagram may be lost or
    overtaken. Code that relies on an unstated guarantee breaks when the transport changes.`,
  reading: {
    title: 'IETF, RFC 8085: UDP Usage Guidelines',
    url: 'https://ietf.org/rfc/rfc8085.html',
  },
  fix: {
    variant: 'zeromq',
    text: prose`The transport is now ZeroMQ over TCP, which holds undelivered messages and sends
      them in order after the outage. Only a broken connection can still lose those in flight.`,
  },
  question: prose`worker_1 is unreachable for 50 ms while the master sends it tasks. Will worker_1
    get the tasks?`,
  source: { document: COMMUNICATION, where: 'Proxy' },
  text: [
    prose`MARO’s manual says: “Proxy provides a uniformed communication interface, the underlying
      driver is pluggable based on the real requirements.” So far there is only one driver, which
      uses ZeroMQ. Here the same program also runs over a second driver that uses plain datagrams,
      as in UDP.`,
    prose`Both drivers have the same calls and return values. But **programs rely on more than
      that.** ZeroMQ queues messages that it cannot deliver yet, reconnects, and sends them in
      order. A datagram is sent only once. It is lost if the receiver is unreachable, and it may
      overtake an earlier datagram.`,
    prose`\`isend\` returns the same value in both cases. So if you change the driver, you lose
      tasks without getting an error.`,
  ],
  footnote: prose`MARO has no datagram driver, so we wrote one with the same calls. ZeroMQ also
    loses messages that are in flight when a connection breaks. The claim that nothing else is lost
    was sampled with many seeds, and model-checked for the case in which the worker stays
    reachable.`,
  advice: prose`Document an interface’s guarantees, not only its calls.`,
  isOurAdvice: true,
  challenge: 'In the variant *ZeroMQ over TCP*, make one edit so that a task is lost.',
  goal: {
    variant: 'zeromq',
    by: 'hand',
    edits: { most: 1 },
    shows: [{ violated: 'task-lost' }],
    keeps: ['worker-is-online'],
    why: prose`A message that has left the queue but not yet arrived is not stored anywhere. A queue
      at the sender does not guarantee delivery.`,
  },
  seed: 1,
  parameters: [
    {
      name: 'away',
      title: 'worker_1 is unreachable for',
      unit: 'ms',
      least: 1,
      most: 1000,
      usual: 50,
    },
  ],
  picture: { axis: 'physical' },
  claims: [TASK_LOST, OUT_OF_ORDER, WORKER_IS_ONLINE],
  variants: [
    {
      id: 'datagrams',
      title: 'datagrams (UDP)',
      kind: 'buggy',
      rule: 'The transport sends each task as one UDP datagram.',
      ends: 'lost and reordered',
      expect: { 'task-lost': breaks, 'out-of-order': sometimes(33), 'worker-is-online': holds },
      story: [
        {
          when: { kind: 'partition' },
          text: 'worker_1 becomes unreachable.',
          label: 'worker_1 is cut off',
          looksBeyond: true,
        },
        {
          when: { kind: 'lose', type: 'task', why: 'partition' },
          text: 'A task’s datagram is lost and is never resent, and the master gets no error.',
          soFar: 'A task’s datagram is lost, and the master gets no error.',
          label: 'Datagram lost, no error',
          looksBeyond: true,
        },
        {
          when: { violated: 'task-lost' },
          text: prose`Some tasks never arrived, but the master does not know this and does not
            resend them.`,
          label: 'Lost tasks are never resent',
          looksBeyond: true,
        },
        {
          when: { violated: 'out-of-order' },
          text: prose`worker_1 starts {key}, which a later task has overtaken because each datagram
            has its own delay.`,
          label: 'An earlier task comes later',
        },
      ],
      otherwise: 'The tasks that did arrive were in order.',
    },
    {
      id: 'zeromq',
      title: 'ZeroMQ over TCP',
      kind: 'fixed',
      rule: 'The transport is ZeroMQ over one TCP connection, which stays open during an outage.',
      ends: 'delayed, in order',
      expect: { 'task-lost': holds, 'out-of-order': holds, 'worker-is-online': holds },
      story: [
        {
          when: { kind: 'partition' },
          text: 'worker_1 is unreachable, so tasks sent to it now wait in the master’s socket.',
          label: 'Tasks queue at the master',
          looksBeyond: true,
        },
        {
          when: { kind: 'heal' },
          text: 'worker_1 is reachable again, and the queued tasks arrive in order.',
          soFar: 'worker_1 is reachable again, so the queued tasks can be sent.',
          label: 'Queued tasks are now sent',
          messages: [{ kind: 'deliver', node: 'worker_1', type: 'task', nth: 6 }],
          looksBeyond: true,
        },
      ],
    },
  ],
};
