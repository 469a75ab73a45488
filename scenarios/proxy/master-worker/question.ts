/** Question: whether three workers do their tasks in parallel. */
import { formatGap } from '../../../sim-core/lesson/run-history.ts';
import { prose, type Question } from '../../vocabulary.ts';

const task = { kind: 'send', node: 'master', type: 'sum' } as const;
const result = { kind: 'deliver', node: 'master', type: 'done' } as const;

export const question: Question = {
  stop: task,

  ask: ({ variant }) => ({
    text: prose`The master gives each of its three workers a task, using \`${variant}\`. When will
      it have all three results?`,
    choices: [
      { text: 'when the slowest worker is done', because: 'They work in parallel.' },
      { text: 'after the sum of all three times', because: 'They work one after the other.' },
      { text: 'never', because: 'One of the workers will not reply.' },
    ],
  }),

  tell(run) {
    const tasks = run.all(task);
    const results = run.all(result);
    const [first = null, second = null] = tasks;
    const [firstResult = null, last = null] = [results[0], results.at(-1)];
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
      happened: isInTurn ? 'They worked one after the other.' : 'They worked in parallel.',
      because: isInTurn
        ? prose`\`send\` waits for the reply before it returns. So worker_2 got its task
          ${formatGap(first, second)} after worker_1.`
        : prose`All three tasks were sent before the first result arrived. The last result arrived
          ${formatGap(first, last)} after the first task was sent.`,
    };
  },
};
