/** Question: four names contain “worker”. Which of them does a rule for `worker` match? */
import { prose, type Question } from '../../vocabulary.ts';
import { formatList, getMessages } from '../trace-helpers.ts';

const acts = { kind: 'begin', node: 'master', type: 'on_update' } as const;

const SENDERS = ['worker_1', 'worker_2', 'worker_eval_1', 'coworker_9'];

export const question: Question = {
  stop: { kind: 'deliver', node: 'master', type: 'update' },

  ask: () => ({
    text: prose`A rule counts updates from *worker*. Which of these senders will it count:
      ${SENDERS.join(', ')}?`,
    choices: [
      { text: 'worker_1 and worker_2', because: 'The others are of another type.' },
      { text: 'also worker_eval_1', because: 'Its name begins with that word, too.' },
      { text: 'all four', because: 'The word is in every name.' },
    ],
  }),

  tell(run) {
    const calls = run.all(acts);
    const sources = calls.flatMap((call) => getMessages(call).map(({ source }) => source));
    const counted = SENDERS.filter((name) => sources.includes(name));
    const isNonWorker = (name: string) => !/^worker_\d/.test(name);
    const first = calls.find((call) => {
      return getMessages(call).some(({ source }) => isNonWorker(source));
    });
    const right = counted.includes('coworker_9') ? 2 : counted.some(isNonWorker) ? 1 : 0;
    return {
      right,
      decides: first ?? calls[0] ?? null,
      shows: calls.at(-1) ?? null,
      label: first ? 'not only from workers' : 'two updates from two workers',
      happened: `It counted the updates from ${formatList(counted)}.`,
      because: first
        ? prose`The table checks whether the word is anywhere in the sender’s name, and it is in all
            four.`
        : run.variant === 'type'
          ? 'The table knows the type of each sender, and does not look at its name.'
          : prose`worker_eval_1 has its own rule with a longer source, and coworker_9 does not start
            with that word.`,
    };
  },
};
