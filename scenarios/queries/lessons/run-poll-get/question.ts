/** Question: which process can report a query's status? */
import { getField } from '../../../../sim-core/lesson/run-history.ts';
import { prose, type Question } from '../../../shared/vocabulary.ts';

const POLL = { kind: 'begin', node: 'C', type: 'get' } as const;
const TWO_BACKENDS = ['in-the-process', 'in-redis'];

export const question: Question = {
  stop: POLL,

  ask(run) {
    const backend = TWO_BACKENDS.includes(run.variant) ? 'the other backend' : 'the same backend';
    return {
      text: prose`A backend has accepted C’s query. C now polls for its status, and FlowAPI asks
        ${backend}. What response does C get?`,
      choices: [
        { text: 'The status of the query', because: 'The query was accepted, so it is known.' },
        { text: 'An error: no such query', because: 'The backend has no record of it.' },
        { text: 'A redirect to another backend', because: 'The owner of the query should reply.' },
      ],
    };
  },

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
      because: TWO_BACKENDS.includes(run.variant)
        ? 'The state of each query is in Redis, where both processes can read it.'
        : 'There is only one process, and it knows the query.',
      decides: response,
      label: `C gets ${getField(response, 'status')}`,
      shows: response,
    };
  },
};
