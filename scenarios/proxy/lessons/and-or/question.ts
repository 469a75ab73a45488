/** Question: a table contains invalid rules, and receives a message that matches a valid rule. */
import { prose, type Question } from '../../../shared/vocabulary.ts';

const MESSAGE = { kind: 'deliver', node: 'learner', type: 'rollout' } as const;
const FAILS = { kind: 'fact', node: 'learner', type: 'noticed' } as const;
const ACTS = { kind: 'begin', node: 'learner' } as const;

export const question: Question = {
  // Stop at the send, since another message may arrive first and give away the answer.
  stop(run) {
    const sent = run.first({ kind: 'send', type: 'rollout' });
    const soFar = sent && run.before(sent);
    return soFar?.first(FAILS) || soFar?.first(ACTS) ? null : sent;
  },

  ask: () => ({
    text: prose`The master is about to send a \`rollout\` message, which meets one of the rules
      that name a type. What will the learner do with it?`,
    choices: [
      { text: 'act on it, and keep all six rules', because: 'That rule is valid.' },
      { text: 'not act on it, nor on later messages', because: 'One invalid rule is enough.' },
      {
        text: 'act on it, and drop three rules',
        because: 'It can now see which rules are invalid.',
      },
    ],
  }),
  order: [0, 2, 1],

  tell(run) {
    const fails = run.first({ ...FAILS, after: MESSAGE });
    const acts = run.first({ ...ACTS, after: MESSAGE });
    return fails
      ? {
          right: 1,
          decides: fails,
          label: 'KeyError',
          shows: fails,
          happened: 'The learner did not act, because the check of its rules failed.',
          because: prose`The learner checks all six rules on every message. One of them names
            \`worker_01\`, which is not a process type, so the check raises a \`KeyError\`.`,
        }
      : {
          right: 0,
          decides: acts,
          label: 'The rule is met',
          shows: acts,
          happened: 'The learner acted on the message.',
          because: prose`Here a rule may name a single worker, as documented, so all six are
            valid.`,
        };
  },
};
