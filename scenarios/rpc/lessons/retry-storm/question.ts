/** Question: how many clients get a reply if all call at once? */
import type { RunHistory } from '../../../../sim-core/lesson/run-history.ts';
import { prose, type Question } from '../../../shared/vocabulary.ts';
import { EXECUTED } from '../events.ts';
import sampled from './outcomes.json' with { type: 'json' };

export const question: Question = {
  stop: (run) => (countClients(run) > 1 ? run.first(EXECUTED) : null),

  ask: (run) => ({
    text: prose`All ${String(countClients(run))} clients call S at almost the same moment.`,
    choices: [
      {
        text: 'Every client gets a reply',
        because: 'The server has enough time for each of them.',
      },
      {
        text: 'More than half get a reply, but not all',
        because: 'A retry can be served ahead of older requests.',
      },
      {
        text: 'Some get a reply, but at most half',
        because: 'The more they retry, the more work there is.',
      },
      {
        text: 'No client gets a reply',
        because: 'They all get in each other’s way.',
        whyNot: 'S answers the first two requests within 2 s, before any client times out.',
      },
    ],
  }),
  // With a fixed timeout, only the details of the server's queue rule out the first choice.
  order: [3, 2, 1],
  sampled,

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
