/** Question: whether a task that is sent after a “stop” broadcast gets done. */
import { formatGap, timeFrom } from '../../../../sim-core/lesson/run-history.ts';
import { prose, type Question } from '../../../shared/vocabulary.ts';
import sampled from './outcomes.json' with { type: 'json' };

const stops = { kind: 'deliver', node: 'worker_1', type: 'stop' } as const;
const work = { node: 'worker_1', type: 'work' } as const;

export const question: Question = {
  // Pausing the run much later would reveal whether worker_1 is busy when “stop” arrives.
  stop: { kind: 'deliver', type: 'task', nth: 2 },

  ask: () => ({
    text: prose`Each worker is getting a task. The master will send “stop” and, right after it, one
      last task for worker_1, which may or may not still be busy by then.`,
    choices: [
      { text: 'worker_1 stops without doing the last task', because: '“stop” was sent first.' },
      {
        text: 'worker_1 does the last task, and then stops',
        because: 'Tasks come before broadcasts.',
        violates: 'works-after-stop',
      },
      {
        text: 'worker_1 does the last task, and never stops',
        because: 'The task makes it miss “stop”.',
        whyNot: '“stop” stays in its queue, and worker_1 reads it as soon as no task is waiting.',
      },
    ],
  }),
  sampled,

  tell(run) {
    const free = run.first({ kind: 'end', ...work, why: 'ok' });
    const stopArrives = run.first(stops);
    const again = run.first({ kind: 'begin', ...work, nth: 2 });
    const hasStopped = run.first({ kind: 'end', ...work, nth: 2 });
    const by = formatGap(stopArrives, free);
    const isBusy = (free?.index ?? 0) > (stopArrives?.index ?? 0);
    return {
      right: again ? (hasStopped ? 1 : 2) : 0,
      happened: again
        ? 'worker_1 did one more task after “stop” had arrived.'
        : 'worker_1 stopped without doing the last task.',
      because: again
        ? prose`worker_1 stayed busy for ${by} after “stop” arrived. By then two messages were
          waiting, and a task is read before a broadcast.`
        : !isBusy
          ? `It had been idle for ${by} when “stop” arrived, and read it immediately.`
          : run.variant === 'unicast'
            ? prose`Both messages used the same queue, so they were read in the order they were
              sent.`
            : 'It was busy when “stop” arrived, but finished before the next task arrived.',
      decides: again ? free : stopArrives,
      shows: again ?? stopArrives,
      measure: timeFrom(stopArrives, free),
      label: again ? 'Two messages are waiting' : '“stop” arrives',
    };
  },

  often: (variant) =>
    variant === 'broadcast'
      ? {
          ask: 'In how many of 100 runs does worker_1 do a task after “stop”?',
          counts: [1, 2],
          yes: 'did one more task',
          no: 'stopped in time',
          by: { title: 'End of worker_1’s work, relative to the arrival of “stop”', unit: 'ms' },
        }
      : null,
};
