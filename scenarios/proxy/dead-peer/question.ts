/** Three names on the list, and one of them is dead: which two does the master take? */
import { saidIn } from '../../../sim-core/run/played.ts';
import { prose, type Question } from '../../vocabulary.ts';

export const question: Question = {
  stop: { kind: 'begin', node: 'master', type: 'Proxy' },

  ask: () => ({
    text: prose`worker_1 was killed a while ago, and could not sign off. Now the master looks for
      two workers to give tasks to: which will it take?`,
    choices: [
      { text: 'worker_2 and worker_3', because: 'They are alive.' },
      { text: 'worker_1 and worker_2', because: 'They were the first to sign in.' },
      { text: 'none: it gives up', because: 'The list cannot be trusted.' },
    ],
  }),

  tell(run) {
    const tasks = run.first({ kind: 'begin', node: 'master', type: 'scatter' });
    const result = run.last({ kind: 'deliver', node: 'master', type: 'done' });
    const takesDead = saidIn(tasks, 'to').includes('worker_1');
    const base = { decides: tasks, shows: result };
    if (!takesDead) {
      return {
        ...base,
        right: tasks ? 0 : 2,
        label: 'to two living workers',
        happened: 'It took worker_2 and worker_3.',
        because: prose`Here a worker has to renew its entry as long as it lives. That of worker_1
          had expired.`,
      };
    }
    return {
      ...base,
      right: 1,
      label: 'one of them is dead',
      happened: 'It took worker_1 and worker_2.',
      because:
        run.variant === 'time-limit'
          ? prose`No one had removed worker_1’s entry, and it is the oldest. After a second the call
              returns with one result, and worker_3 has nothing to do.`
          : prose`No one had removed worker_1’s entry, and it is the oldest. So the master waits for
              a dead worker for ever, and worker_3 has nothing to do.`,
    };
  },
};
