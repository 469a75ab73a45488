/** “Stop” to all, and one more task for one: is the task done? */
import { apart, timeFrom } from '../../../sim-core/run/played.ts';
import { prose, type Question } from '../../vocabulary.ts';

const stops = { kind: 'deliver', node: 'worker_1', type: 'stop' } as const;
const work = { node: 'worker_1', type: 'work' } as const;

export const question: Question = {
  // Later it can be seen whether worker_1 is busy when it should stop.
  stop: { kind: 'send', node: 'master', type: 'task' },

  ask: () => ({
    text: prose`worker_1 is getting a task. Soon the master will tell all workers to stop, and then
      send worker_1 one more: will it do that one, too?`,
    choices: [
      { text: 'no', because: 'It was told to stop before that.' },
      { text: 'yes, and then it stops', because: 'That task is for worker_1 alone.' },
      { text: 'yes, and it never stops', because: 'It has forgotten that it should.' },
    ],
  }),

  tell(run) {
    const free = run.first({ kind: 'end', ...work });
    const told = run.first(stops);
    const again = run.first({ kind: 'begin', ...work, nth: 2 });
    const hasStopped = run.first({ kind: 'end', ...work, nth: 2 });
    const by = apart(told, free);
    const isBusy = (free?.index ?? 0) > (told?.index ?? 0);
    return {
      right: again ? (hasStopped ? 1 : 2) : 0,
      happened: again
        ? 'It did one more task after “stop”.'
        : 'It stopped, and did not do the task.',
      because: again
        ? prose`It was busy for ${by} after “stop” had come. Then two messages were waiting, and
            what is for one process alone is read before a broadcast.`
        : !isBusy
          ? `It had been free for ${by} when “stop” came, and read that at once.`
          : run.variant === 'unicast'
            ? prose`Both messages came through the same socket, so they were read in the order in
                which they were sent.`
            : 'It was busy when “stop” came, but it was free again before the task was there.',
      decides: again ? free : told,
      shows: again ?? told,
      measure: timeFrom(told, free),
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
          by: { title: 'When worker_1 was free, from the arrival of “stop”', unit: 'ms' },
        }
      : null,
};
