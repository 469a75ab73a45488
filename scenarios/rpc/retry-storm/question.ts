/** Question: how many clients get a reply if all call at once? */
import type { RunHistory } from '../../../sim-core/lesson/run-history.ts';
import { prose, type Question } from '../../vocabulary.ts';
import { EXECUTED } from '../events.ts';

export const question: Question = {
  stop: (run) => (countClients(run) > 1 ? run.first({ kind: 'begin' }) : null),

  ask: (run) => ({
    text: prose`The server gets requests from ${String(countClients(run))} clients at the same time.
      Each request takes 0.9 s. A client that times out retries, and makes at most three attempts.
      How many clients will get a reply?`,
    choices: [
      { text: 'all', because: 'The server has enough time for each of them.' },
      { text: 'most of them', because: 'The last ones in the queue may give up.' },
      { text: 'at most half of them', because: 'The more they retry, the more work there is.' },
      { text: 'none', because: 'They all get in each other’s way.' },
    ],
  }),

  tell(run) {
    const clients = countClients(run);
    const answered = run.all({ kind: 'end', why: 'ok' }).length;
    const done = run.all(EXECUTED).length;
    const right = answered === clients ? 0 : answered === 0 ? 3 : 2 * answered > clients ? 1 : 2;
    const firstRetry = run.first({ kind: 'send', type: 'request', nth: clients + 1 });
    return {
      right,
      happened: `${right === 0 ? 'All' : `${answered} of`} ${clients} clients got a reply.`,
      because:
        right === 0
          ? (WHY_ALL_SERVED[run.variant] ?? '')
          : done <= clients
            ? 'The other requests missed their deadlines, so the server skipped them.'
            : prose`The server computed ${String(done)} replies for ${String(clients)} requests.
              Most came too late, after their clients had retried or given up.`,
      decides: firstRetry,
      ...(firstRetry ? { label: 'the first retry' } : {}),
      shows: run.last({ kind: 'end' }),
    };
  },
};

function countClients({ parameters }: RunHistory): number {
  return parameters['clients'] ?? 0;
}

const WHY_ALL_SERVED: Readonly<Record<string, string>> = {
  fixed: 'No client had to wait so long that it gave up.',
  backoff: 'The clients waited longer each time, so the server caught up.',
  jitter: 'The clients waited longer each time, so the server caught up.',
  deadline:
    'Each request carried a deadline, so the server skipped those that would have finished ' +
    'too late.',
};
