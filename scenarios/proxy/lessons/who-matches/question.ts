/** Question: four names contain “worker”. Which of them does a rule for `worker` match? */
import { formatList } from '../../../../sim-core/base/text/format.ts';
import { prose, type Question } from '../../../shared/vocabulary.ts';
import { getMessages } from '../trace-helpers.ts';

const acts = { kind: 'begin', node: 'master', type: 'on_update' } as const;

const SENDERS = ['worker_1', 'worker_2', 'worker_eval_1', 'coworker_9'];

export const question: Question = {
  stop: { kind: 'deliver', node: 'master', type: 'update' },

  ask: () => ({
    text: prose`Each of the four processes sends the master one update. Whose updates will the
      handler for \`worker\` get?`,
    choices: [
      { text: 'only worker_1’s and worker_2’s', because: 'The others are of another type.' },
      { text: 'all except coworker_9’s', because: 'Three names begin with that word.' },
      { text: 'those of all four processes', because: 'The word is in every name.' },
    ],
  }),
  order: [2, 1, 0],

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
      happened: `The handler got the updates from ${formatList(counted)}.`,
      because: first
        ? prose`The master checks whether the word is anywhere in the sender’s name, and it is in
          all four.`
        : run.variant === 'type'
          ? 'The master knows the type of each sender, and does not look at its name.'
          : prose`worker_eval_1 has its own handler with a longer pattern, and coworker_9 does not
            start with that word.`,
    };
  },
};
