/**
 * The pirates' queue: a ROUTER for clients, a ROUTER for workers, and between them a list of the
 * workers that are ready.
 *
 *              READY, an answer, a heartbeat / its worker is listed last, the answer passed on
 *            +--------+
 *            v        |
 *            polling -+   a request [a worker is listed] / to the first, who is listed no more
 *            ^        |
 *            +--------+   nothing for 1 s / those that have expired are taken out
 *
 * A job whose worker dies is given to no other: only its client's retry saves it.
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

/** What only the Paranoid Pirate does: it keeps time. */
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

/** One chart serves all queues of a kind: their settings are told to each. */
export function queueChart(pattern: Pattern): AnyStateMachine {
  return CHARTS[pattern];
}
