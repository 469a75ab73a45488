/** Who can say how far a query is? */
import { saidIn } from '../../../sim-core/run/played.ts';
import { prose, type Question } from '../../vocabulary.ts';

const ASKS = { kind: 'begin', node: 'C', type: 'get' } as const;

export const question: Question = {
  stop: ASKS,

  ask: () => ({
    text: prose`C’s query has been accepted, and is running. C asks how far it is: what is C told?`,
    choices: [
      { text: 'How far it is', because: 'It was accepted, so it is known.' },
      { text: 'There is no such query', because: 'Another process may be asked.' },
      { text: 'To ask the other process', because: 'Only that one knows.' },
    ],
  }),

  tell(run) {
    const answer = run.first({ kind: 'deliver', node: 'C', type: 'reply', after: ASKS });
    const other = run.first({ kind: 'deliver', node: 'B', type: 'poll_query', after: ASKS });
    if (saidIn(answer, 'status') === '404') {
      return {
        right: 1,
        happened: 'C was told *404*: there is no such query.',
        because: prose`Requests go to the two processes in turn, and this one went to B. Only A
          knows C’s query, and is still working on it.`,
        decides: other,
        label: 'B is asked, not A',
        shows: answer,
      };
    }
    return {
      right: 0,
      happened: 'C was told how far it is.',
      because:
        run.variant === 'one-backend'
          ? 'There is only one process, and that one knows the query.'
          : 'The state of each query is in Redis, where both processes can read it.',
      decides: answer,
      label: `C is told ${saidIn(answer, 'status')}`,
      shows: answer,
    };
  },
};
