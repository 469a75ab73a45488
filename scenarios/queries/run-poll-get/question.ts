/** Question: which process can report a query's status? */
import { getField } from '../../../sim-core/lesson/run-history.ts';
import { prose, type Question } from '../../vocabulary.ts';

const POLL = { kind: 'begin', node: 'C', type: 'get' } as const;

export const question: Question = {
  stop: POLL,

  ask: () => ({
    text: prose`Client C’s query has been accepted and is running. C polls for the query’s status.
      What response does C get?`,
    choices: [
      { text: 'The query’s status', because: 'It was accepted, so it is known.' },
      { text: 'There is no such query', because: 'The poll may reach another process.' },
      { text: 'A redirect to the other process', because: 'Only that process knows.' },
    ],
  }),

  tell(run) {
    const response = run.first({ kind: 'deliver', node: 'C', type: 'reply', after: POLL });
    const other = run.first({ kind: 'deliver', node: 'B', type: 'poll_query', after: POLL });
    if (getField(response, 'status') === '404') {
      return {
        right: 1,
        happened: 'C got *404*: there is no such query.',
        because: prose`Requests go to the two processes round-robin, and this one went to B. Only A
          knows C’s query, and A is still running it.`,
        decides: other,
        label: 'The poll goes to B, not A',
        shows: response,
      };
    }
    return {
      right: 0,
      happened: 'C got the query’s status.',
      because:
        run.variant === 'one-backend'
          ? 'There is only one process, and it knows the query.'
          : 'The state of each query is in Redis, where both processes can read it.',
      decides: response,
      label: `C gets ${getField(response, 'status')}`,
      shows: response,
    };
  },
};
