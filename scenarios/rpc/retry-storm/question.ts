/** How many clients get an answer, if all ask at once? */
import type { Played } from '../../../sim-core/run/played.ts';
import { prose, type Question } from '../../vocabulary.ts';
import { DONE } from '../moments.ts';

export const question: Question = {
  stop: (run) => (clientsIn(run) > 1 ? run.first({ kind: 'begin' }) : null),

  ask: (run) => ({
    text: prose`At the same time, ${String(clientsIn(run))} clients ask the server.
      Each answer takes it 0.9 s. A client that waits too long asks again, three times at most.
      How many of them will get an answer?`,
    choices: [
      { text: 'all', because: 'The server has time enough for each of them.' },
      { text: 'most of them', because: 'The last ones in the line may give up.' },
      { text: 'at most half of them', because: 'The more they ask, the more there is to do.' },
      { text: 'none', because: 'They all get in each other’s way.' },
    ],
  }),

  tell(run) {
    const clients = clientsIn(run);
    const answered = run.all({ kind: 'end', why: 'ok' }).length;
    const done = run.all(DONE).length;
    const right = answered === clients ? 0 : answered === 0 ? 3 : 2 * answered > clients ? 1 : 2;
    const again = run.first({ kind: 'send', type: 'request', nth: clients + 1 });
    return {
      right,
      happened: `${right === 0 ? 'All' : `${answered} of`} ${clients} clients got an answer.`,
      because:
        right === 0
          ? (ALL[run.variant] ?? '')
          : done <= clients
            ? 'For the others it was too late, and the server skipped them.'
            : prose`The server worked out ${String(done)} answers for ${String(clients)} questions.
            Most of them came too late: their clients had asked again, or given up.`,
      decides: again,
      ...(again ? { label: 'the first to ask again' } : {}),
      shows: run.last({ kind: 'end' }),
    };
  },
};

function clientsIn({ parameters }: Played): number {
  return parameters['clients'] ?? 0;
}

const ALL: Readonly<Record<string, string>> = {
  fixed: 'None of them had to wait for so long that it gave up.',
  backoff: 'They waited longer each time, so the server caught up with them.',
  jitter: 'They waited longer each time, so the server caught up with them.',
  deadline: 'Each request said until when it mattered, so the server skipped what was too late.',
};
