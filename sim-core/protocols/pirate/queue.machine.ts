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
import { call, chartOf, fact, setTimer, update, when } from '../../kernel/chart.ts';
import * as keys from './keys.ts';
import type { Heard, Pattern } from './messages.ts';
import { newQueue, type Queue } from './queue.ts';
import * as queueing from './queueing.ts';

const queue = chartOf<Queue, Heard>()();

const giveAndListen = [
  call(queueing.give),
  update(queueing.unlist),
  call(queueing.listenToClients),
  update(queueing.noteReading),
];

const hearWorker = [update(queueing.list), call(queueing.passOn), update(keys.noteAnswer)];

/** Only the Paranoid Pirate sends heartbeats and expires workers. */
const heartbeats = [call(queueing.heartbeats), update(queueing.countHeartbeats)];
const endPoll = [update(queueing.purge), setTimer(() => ({ name: 'poll', key: '' }))];

function queueOf(pattern: Pattern): AnyStateMachine {
  const [beat, end] = pattern === 'paranoid' ? [heartbeats, endPoll] : [[], []];
  const listenOn = [...giveAndListen, ...end];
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
              actions: [...hearWorker, ...beat, ...listenOn, call(queueing.listenToWorkers)],
            },
            {
              guard: when(keys.isAnswered),
              actions: [
                fact(keys.recalled),
                call(keys.answerAgain),
                update(queueing.stopReading),
                ...listenOn,
              ],
            },
            {
              guard: when(keys.isUnderway),
              actions: [update(keys.noteRequest), update(queueing.stopReading), ...listenOn],
            },
            { actions: [update(keys.noteRequest), update(queueing.take), ...listenOn] },
          ],
          sent: {
            guard: when(queueing.isUnreachable),
            actions: [update(queueing.takeBack), ...giveAndListen],
          },
          poll: { actions: end },
        },
      },
    },
  });
}

const CHARTS = { simple: queueOf('simple'), paranoid: queueOf('paranoid') };

/** All queues of a pattern share one state machine, and get their settings as input. */
export function queueChart(pattern: Pattern): AnyStateMachine {
  return CHARTS[pattern];
}
