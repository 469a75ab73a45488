/** The manual’s example gets two requests. */
import { apart } from '../../../sim-core/run/played.ts';
import { prose, type Question } from '../../vocabulary.ts';

const request = { kind: 'deliver', node: 'worker_1', type: 'rollout' } as const;
const handled = { kind: 'end', node: 'worker_1', type: 'on_rollout' } as const;

export const question: Question = {
  stop: { kind: 'send', node: 'master', type: 'hello' },

  ask: () => ({
    text: prose`worker_1 runs the example from the manual. It will get a greeting and then two
      requests: how many of the two will it answer?`,
    choices: [
      { text: 'both', because: 'It does one after the other.' },
      { text: 'one', because: 'While it works on one, it does not hear the other.' },
      { text: 'none', because: 'An example in a manual may never have been run.' },
    ],
  }),

  tell(run) {
    const done = run.all({ ...handled, why: 'ok' });
    const ends = run.first({ kind: 'crash', node: 'worker_1' });
    const second = run.first({ ...request, nth: 2 });
    const next = run.first({ kind: 'begin', node: 'worker_1', type: 'on_rollout', nth: 2 });
    if (done.length === 0) {
      const fatal = run.variant === 'v0.1' ? 'the greeting' : 'the first request';
      const last = run.last({ kind: 'deliver', node: 'worker_1' });
      return {
        right: 2,
        decides: ends ?? last,
        label: 'TypeError',
        shows: null,
        happened: 'It answered none of them.',
        because: prose`Its handler was called with the wrong arguments when ${fatal} came. No one
          catches that error, so the process ended, and the master waits for ever.`,
      };
    }
    return {
      right: 2 - done.length,
      decides: next,
      label: 'now the second one',
      shows: next,
      happened: 'It answered both.',
      because: prose`In this release the example works. It reads no message while a handler is
        working, so the second request had to wait for ${apart(second, next)}.`,
    };
  },
};
