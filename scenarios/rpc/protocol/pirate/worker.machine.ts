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
import {
  call,
  defineMachine,
  fact,
  update,
  when,
} from '../../../../sim-core/kernel/parts/machine.ts';
import { RANDOM } from '../../../../sim-core/kernel/parts/part.ts';
import type { PirateInput, Pattern } from './messages.ts';
import * as working from './worker-rules.ts';

const worker = defineMachine<working.Worker, PirateInput & { readonly [RANDOM]: number }>()(
  'work',
  'sleep',
);

function createWorkerMachine(pattern: Pattern): AnyStateMachine {
  const endPoll = [
    ...(pattern === 'paranoid' ? [call(working.heartbeat), update(working.scheduleHeartbeat)] : []),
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
            { guard: when(working.isJob), target: 'busy', actions: update(working.startJob) },
            { guard: when(working.isLastSilence), target: 'asleep' },
            {
              guard: when(working.isSilence),
              actions: [update(working.countSilence), ...endPoll],
            },
            { actions: [update(working.resetLiveness), ...endPoll] },
          ],
        },
      },
      busy: {
        entry: call(working.replyBeforeWork),
        after: {
          work: {
            target: 'ready',
            actions: [
              fact(working.executed),
              call(working.replyAfterWork),
              update(working.finishJob),
              ...endPoll,
            ],
          },
        },
      },
      asleep: {
        after: {
          sleep: {
            target: 'ready',
            actions: [update(working.prepareReconnect), call(working.register), ...endPoll],
          },
        },
      },
    },
  });
}

const MACHINES = {
  simple: createWorkerMachine('simple'),
  paranoid: createWorkerMachine('paranoid'),
};

/** All workers of a pattern share one state machine, and get their settings as input. */
export function getWorkerMachine(pattern: Pattern): AnyStateMachine {
  return MACHINES[pattern];
}
