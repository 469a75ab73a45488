/** Question: does a query that failed because of a transient fault run again? */
import { prose, type Question } from '../../../shared/vocabulary.ts';

const RETRY = { kind: 'begin', node: 'C', type: 'run', nth: 2 } as const;

export const question: Question = {
  stop: RETRY,

  ask: () => ({
    text: prose`A’s database connection broke, so C’s query ended as *errored*. The connection works
      again, and C submits the same query. What does C get?`,
    choices: [
      { text: 'The query’s result', because: 'The fault is over.' },
      { text: 'The same error again', because: 'The server remembers that the query failed.' },
      { text: 'An immediate rejection', because: 'The query is known not to work.' },
    ],
  }),

  tell(run) {
    const accepted = run.first({ kind: 'end', node: 'C', type: 'run', after: RETRY });
    const end = run.first({ kind: 'end', node: 'C', type: 'get', after: RETRY });
    const reset = run.first({ kind: 'fact', data: { key: 'Q-state', value: 'resetting' } });
    if (accepted?.why === 'ok' && end?.why !== 'ok') {
      return {
        right: 1,
        happened: 'C’s retry was *accepted*, but C got the same error again.',
        because: prose`Redis still says *errored*, and a query in that state is not run again. So
          nothing started, and C got the old error.`,
        decides: accepted,
        label: 'accepted, but nothing starts',
        shows: end,
      };
    }
    return {
      right: accepted?.why === 'ok' ? 0 : 2,
      happened: accepted?.why === 'ok' ? 'C got its result.' : 'C’s query was rejected.',
      because: 'The failed query was reset like a cancelled one. It ran again and succeeded.',
      decides: reset,
      label: 'The query is reset',
      shows: end,
    };
  },
};
