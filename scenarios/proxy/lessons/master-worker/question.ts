/** Question: whether three workers do their tasks in parallel. */
import { formatGap } from '../../../../sim-core/lesson/run-history.ts';
import { prose, type Question } from '../../../shared/vocabulary.ts';

const task = { kind: 'send', node: 'master', type: 'sum' } as const;
const result = { kind: 'deliver', node: 'master', type: 'done' } as const;

export const question: Question = {
  stop: task,

  ask: () => ({
    text: 'The master is about to hand out the tasks. When will it have all three results?',
    choices: [
      { text: 'after the time of the slowest task', because: 'The workers run in parallel.' },
      { text: 'after the sum of the three times', because: 'The workers run one after the other.' },
      { text: 'never: it waits forever', because: 'One of the workers will not reply.' },
    ],
  }),

  tell(run) {
    const tasks = run.all(task);
    const results = run.all(result);
    const [first = null, second = null] = tasks;
    const firstResult = results[0] ?? null;
    const last = results.at(-1) ?? null;
    if (results.length < 3) {
      return {
        right: 2,
        decides: last,
        label: 'the last result',
        shows: null,
        happened: 'The master never gets all three.',
        because: prose`There are three workers on the master’s list, but worker_2 is dead. The call
          waits for three replies and gets no error.`,
      };
    }
    const isInTurn = (second?.index ?? 0) > (firstResult?.index ?? 0);
    return {
      right: isInTurn ? 1 : 0,
      decides: isInTurn ? second : (tasks.at(-1) ?? null),
      label: isInTurn ? 'only now' : 'all three have a task',
      shows: last,
      happened: isInTurn ? 'The three working times added up.' : 'The workers ran in parallel.',
      because: isInTurn
        ? prose`\`send\` waits for the reply before it returns. So worker_2 got its task
          ${formatGap(first, second)} after worker_1.`
        : prose`All three tasks were sent before the first result arrived. The last result arrived
          ${formatGap(first, last)} after the first task was sent.`,
    };
  },
};
