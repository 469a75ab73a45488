/** Question: the manual's example receives two requests. */
import { formatGap } from '../../../../sim-core/lesson/run-history.ts';
import { prose, type Question } from '../../../shared/vocabulary.ts';

const request = { kind: 'deliver', node: 'worker_1', type: 'rollout' } as const;
const handled = { kind: 'end', node: 'worker_1', type: 'on_rollout' } as const;

export const question: Question = {
  stop: { kind: 'deliver', node: 'worker_1', type: 'hello' },

  ask: () => ({
    text: prose`The master has sent a \`hello\`, and two \`rollout\` requests will follow. How
      many of the two requests will worker_1 answer?`,
    choices: [
      { text: 'both of them', because: 'It handles them in turn.' },
      { text: 'one of them', because: 'A problem affects only one request.' },
      { text: 'neither of them', because: 'One error ends the whole process.' },
    ],
  }),
  order: [2, 1, 0],

  tell(run) {
    const done = run.all({ ...handled, why: 'ok' });
    const ends = run.first({ kind: 'crash', node: 'worker_1' });
    const second = run.first({ ...request, nth: 2 });
    const next = run.first({ kind: 'begin', node: 'worker_1', type: 'on_rollout', nth: 2 });
    if (done.length === 0) {
      const fatal = run.variant === 'v0.1' ? 'the hello' : 'the first request';
      const last = run.last({ kind: 'deliver', node: 'worker_1' });
      return {
        right: 2,
        decides: ends ?? last,
        label: 'TypeError',
        shows: null,
        happened: 'worker_1 answered neither request.',
        because: prose`worker_1’s handler was called with the wrong arguments when ${fatal} arrived.
          Nothing catches that error, so the process exited and the master waits forever.`,
      };
    }
    return {
      right: 2 - done.length,
      decides: next,
      label: 'now the second one',
      shows: next,
      happened: 'worker_1 answered both requests.',
      because: prose`The loop calls the handler correctly. worker_1 reads no messages while a
        handler runs, so the second request waited for ${formatGap(second, next)}.`,
    };
  },
};
