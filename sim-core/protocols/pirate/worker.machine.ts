/**
 * Pirate worker. A Simple Pirate worker receives only jobs, and waits for them forever.
 *
 *            a job                                     third poll timeout
 *   ready ----------> busy                     ready ---------------------------> asleep
 *     ^                |                         ^                                  |
 *     +----------------+                         +----------------------------------+
 *       done / reply                               slept / new socket, READY
 *                                                  the next sleep is twice as long
 *
 * The worker has one thread. While it works or sleeps, it receives nothing and sends no heartbeats.
 */
import type { AnyStateMachine } from 'xstate';
import { call, chartOf, fact, update, when } from '../../kernel/chart.ts';
import type { Heard, Pattern } from './messages.ts';
import * as working from './working.ts';

const worker = chartOf<working.Worker, Heard & { readonly random: number }>()('work', 'sleep');

function workerOf(pattern: Pattern): AnyStateMachine {
  const endPoll = [
    ...(pattern === 'paranoid' ? [call(working.heartbeat), update(working.countHeartbeat)] : []),
    call(working.listen),
  ];
  return worker.createMachine({
    id: 'worker',
    context: ({ input }) => working.newWorker(input),
    initial: 'ready',
    entry: [call(working.openSocket), call(working.listen)],
    states: {
      ready: {
        on: {
          received: [
            { guard: when(working.isJob), target: 'busy', actions: update(working.take) },
            { guard: when(working.isLastSilence), target: 'asleep' },
            {
              guard: when(working.isSilence),
              actions: [update(working.countSilence), ...endPoll],
            },
            { actions: [update(working.hear), ...endPoll] },
          ],
        },
      },
      busy: {
        entry: call(working.answerFirst),
        after: {
          work: {
            target: 'ready',
            actions: [
              fact(working.executed),
              call(working.answerNow),
              update(working.putDown),
              ...endPoll,
            ],
          },
        },
      },
      asleep: {
        after: {
          sleep: {
            target: 'ready',
            actions: [update(working.startAnew), call(working.register), ...endPoll],
          },
        },
      },
    },
  });
}

const CHARTS = { simple: workerOf('simple'), paranoid: workerOf('paranoid') };

/** All workers of a pattern share one state machine, and get their settings as input. */
export function workerChart(pattern: Pattern): AnyStateMachine {
  return CHARTS[pattern];
}
