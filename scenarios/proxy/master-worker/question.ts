/** Three tasks for three workers: do they work at the same time? */
import { apart } from '../../../sim-core/run/played.ts';
import { prose, type Question } from '../../vocabulary.ts';

const task = { kind: 'send', node: 'master', type: 'sum' } as const;
const result = { kind: 'deliver', node: 'master', type: 'done' } as const;

export const question: Question = {
  stop: task,

  ask: ({ variant }) => ({
    text: prose`The master gives each of its three workers a task, with the call \`${variant}\`.
      When will it have all three results?`,
    choices: [
      { text: 'when the slowest worker is done', because: 'They work side by side.' },
      { text: 'after all three times together', because: 'One works after the other.' },
      { text: 'never', because: 'One of the workers will not answer.' },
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
        happened: 'The master never has all three.',
        because: prose`There are three workers on its list, but worker_2 is dead. The call waits for
          three answers, and gets no error.`,
      };
    }
    const isInTurn = (second?.index ?? 0) > (firstResult?.index ?? 0);
    return {
      right: isInTurn ? 1 : 0,
      decides: isInTurn ? second : (tasks.at(-1) ?? null),
      label: isInTurn ? 'only now' : 'all three have a task',
      shows: last,
      happened: isInTurn ? 'They worked one after the other.' : 'They worked side by side.',
      because: isInTurn
        ? prose`\`send\` waits for the answer before it returns. So worker_2 got its task
            ${apart(first, second)} after worker_1.`
        : prose`All three tasks were sent before the first result came. The last result came
            ${apart(first, last)} after the first task.`,
    };
  },
};
