/** A query failed by bad luck: does it get a second chance? */
import { prose, type Question } from '../../vocabulary.ts';

const AGAIN = { kind: 'begin', node: 'C', type: 'run', nth: 2 } as const;

export const question: Question = {
  stop: AGAIN,

  ask: () => ({
    text: prose`The connection to the database broke, and C’s query failed. All is well again, and C
      asks for the same query: what does C get?`,
    choices: [
      { text: 'The result', because: 'Nothing is in the way any more.' },
      { text: 'The same error again', because: 'The server may remember that it failed.' },
      { text: 'A refusal at once', because: 'This query does not work.' },
    ],
  }),

  tell(run) {
    const accepted = run.first({ kind: 'end', node: 'C', type: 'run', after: AGAIN });
    const end = run.first({ kind: 'end', node: 'C', type: 'get', after: AGAIN });
    const reset = run.first({ kind: 'fact', data: { key: 'Q-state', value: 'resetting' } });
    if (accepted?.why === 'ok' && end?.why !== 'ok') {
      return {
        right: 1,
        happened: 'C was told *accepted*, and got the same error again.',
        because: prose`The list says *errored*, and a query that is on the list is not run again. So
          nothing has begun: C got the old error.`,
        decides: accepted,
        label: 'accepted, but nothing begins',
        shows: end,
      };
    }
    return {
      right: accepted?.why === 'ok' ? 0 : 2,
      happened: accepted?.why === 'ok' ? 'C got its result.' : 'C’s query was refused.',
      because:
        'The failed query was reset, like a cancelled one. So it ran again, and did not fail.',
      decides: reset,
      label: 'The query is reset',
      shows: end,
    };
  },
};
