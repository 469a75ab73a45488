/** A table with wrong rules in it gets a message for a correct one. */
import { prose, type Question } from '../../vocabulary.ts';

const MESSAGE = { kind: 'deliver', node: 'learner', type: 'rollout' } as const;
const FAILS = { kind: 'fact', node: 'learner', type: 'noticed' } as const;
const ACTS = { kind: 'begin', node: 'learner' } as const;

export const question: Question = {
  // Before it arrives, as another message may be there first and show what the table does.
  stop(run) {
    const sent = run.first({ kind: 'send', type: 'rollout' });
    const soFar = sent && run.before(sent);
    return soFar?.first(FAILS) || soFar?.first(ACTS) ? null : sent;
  },

  ask: () => ({
    text: prose`Three of the learner’s six rules name a single worker, and now a message for one of
      the other three is on its way. What will the learner do?`,
    choices: [
      { text: 'act on it', because: 'That rule is correct.' },
      { text: 'nothing: the whole table fails', because: 'One wrong rule is enough.' },
      { text: 'act, and drop the wrong rules', because: 'Now it sees which ones are wrong.' },
    ],
  }),

  tell(run) {
    const fails = run.first({ ...FAILS, after: MESSAGE });
    const acts = run.first({ ...ACTS, after: MESSAGE });
    return fails
      ? {
          right: 1,
          decides: fails,
          label: 'KeyError',
          shows: fails,
          happened: 'The whole table failed.',
          because: prose`At every message the table checks all six rules. One of them names
            \`worker_01\`, which is no type of process, so the check ends with a \`KeyError\`.`,
        }
      : {
          right: 0,
          decides: acts,
          label: 'The rule is met',
          shows: acts,
          happened: 'The learner acted on it.',
          because: prose`Here a rule may name a single worker, as the document says. So none of the
            six is wrong.`,
        };
  },
};
