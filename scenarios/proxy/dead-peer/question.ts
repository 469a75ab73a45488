/** Question: which two of three listed workers the master picks when one is dead. */
import { getField } from '../../../sim-core/lesson/run-history.ts';
import { prose, type Question } from '../../vocabulary.ts';

export const question: Question = {
  stop: { kind: 'begin', node: 'master', type: 'Proxy' },

  ask: () => ({
    text: prose`worker_1 was killed a while ago and could not deregister. The master now looks for
      two workers to give tasks to. Which workers will it pick?`,
    choices: [
      { text: 'worker_2 and worker_3', because: 'They are alive.' },
      { text: 'worker_1 and worker_2', because: 'They registered first.' },
      { text: 'none: it gives up', because: 'The list cannot be trusted.' },
    ],
  }),

  tell(run) {
    const tasks = run.first({ kind: 'begin', node: 'master', type: 'scatter' });
    const result = run.last({ kind: 'deliver', node: 'master', type: 'done' });
    const takesDead = getField(tasks, 'to').includes('worker_1');
    const base = { decides: tasks, shows: result };
    if (!takesDead) {
      return {
        ...base,
        right: tasks ? 0 : 2,
        label: 'to two live workers',
        happened: 'It picked worker_2 and worker_3.',
        because: prose`Here a live worker has to keep renewing its entry. worker_1’s entry had
          expired.`,
      };
    }
    return {
      ...base,
      right: 1,
      label: 'one of them is dead',
      happened: 'It picked worker_1 and worker_2.',
      because:
        run.variant === 'time-limit'
          ? prose`worker_1’s entry was never removed, and it is the oldest. After a second the call
            returns with one result, while worker_3 sits idle.`
          : prose`worker_1’s entry was never removed, and it is the oldest. So the master waits
            forever for a dead worker, while worker_3 sits idle.`,
    };
  },
};
