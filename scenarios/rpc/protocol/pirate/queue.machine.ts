/**
 * Pirate queue. It has a ROUTER for clients, a ROUTER for workers, and a list of ready workers.
 *
 *              READY, reply or heartbeat / list the worker last, forward the reply
 *            +--------+
 *            v        |
 *            polling -+   request [a worker is listed] / send it to the first, unlist that one
 *            ^        |
 *            +--------+   no message for 1 s / remove expired workers
 *
 * The job of a crashed worker is not reassigned. Only the client's retry recovers it.
 */
import type { AnyStateMachine } from 'xstate';
import {
  call,
  defineMachine,
  fact,
  setTimer,
  update,
  when,
} from '../../../../sim-core/kernel/parts/machine.ts';
import * as keys from './keys.ts';
import type { PirateInput, Pattern } from './messages.ts';
import { newQueue, type Queue } from './queue.ts';
import * as queueing from './queue-rules.ts';

const queue = defineMachine<Queue, PirateInput>()();

const dispatchAndListen = [
  call(queueing.dispatchJobs),
  update(queueing.unlistWorkers),
  call(queueing.listenToClients),
  update(queueing.markReading),
];

const handleWorker = [
  update(queueing.listWorker),
  call(queueing.forwardReply),
  update(keys.recordReply),
];

/** Only the Paranoid Pirate sends heartbeats and expires workers. */
const heartbeats = [call(queueing.sendHeartbeats), update(queueing.scheduleHeartbeats)];
const endPoll = [update(queueing.purge), setTimer(() => ({ name: 'poll', key: '' }))];

function createQueueMachine(pattern: Pattern): AnyStateMachine {
  const [beat, end] = pattern === 'paranoid' ? [heartbeats, endPoll] : [[], []];
  const keepListening = [...dispatchAndListen, ...end];
  return queue.createMachine({
    id: 'queue',
    context: ({ input }) => newQueue(input),
    initial: 'polling',
    states: {
      polling: {
        entry: [call(queueing.listenToWorkers), ...end],
        on: {
          received: [
            {
              guard: when(queueing.isFromWorker),
              actions: [...handleWorker, ...beat, ...keepListening, call(queueing.listenToWorkers)],
            },
            {
              guard: when(keys.hasReply),
              actions: [
                fact(keys.cachedReplyFact),
                call(keys.resendReply),
                update(queueing.stopReading),
                ...keepListening,
              ],
            },
            {
              guard: when(keys.isInProgress),
              actions: [update(keys.recordRequest), update(queueing.stopReading), ...keepListening],
            },
            { actions: [update(keys.recordRequest), update(queueing.acceptJob), ...keepListening] },
          ],
          sent: {
            guard: when(queueing.isUnreachable),
            actions: [update(queueing.requeueJobs), ...dispatchAndListen],
          },
          poll: { actions: end },
        },
      },
    },
  });
}

const MACHINES = { simple: createQueueMachine('simple'), paranoid: createQueueMachine('paranoid') };

/** All queues of a pattern share one state machine, and get their settings as input. */
export function getQueueMachine(pattern: Pattern): AnyStateMachine {
  return MACHINES[pattern];
}
