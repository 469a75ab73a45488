/** Question: which two of three listed workers the master picks when one is dead. */
import { getField } from '../../../../sim-core/lesson/run-history.ts';
import { prose, type Question } from '../../../shared/vocabulary.ts';

export const question: Question = {
  stop: { kind: 'begin', node: 'master', type: 'Proxy' },

  ask: () => ({
    text: prose`worker_1 registered and was killed with \`kill -9\`. Over a second later, worker_2
      and then worker_3 registered. The master starts now. Which workers will it pick?`,
    choices: [
      { text: 'worker_2 and worker_3', because: 'They are alive.' },
      { text: 'worker_1 and worker_2', because: 'They registered first.' },
      { text: 'none, so it gives up', because: 'The list cannot be trusted.' },
    ],
  }),
  order: [1, 0, 2],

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
        happened: 'The master picked worker_2 and worker_3.',
        because: prose`Here a live worker has to keep renewing its entry. worker_1’s entry had
          expired.`,
      };
    }
    return {
      ...base,
      right: 1,
      label: 'one of them is dead',
      happened: 'The master picked worker_1 and worker_2.',
      because:
        run.variant === 'time-limit'
          ? prose`worker_1’s entry was never removed, and it is the oldest. After a second the call
            returns with one result, while worker_3 sits idle.`
          : prose`worker_1’s entry was never removed, and it is the oldest. So the master waits
            forever for a dead worker, while worker_3 sits idle.`,
    };
  },
};
