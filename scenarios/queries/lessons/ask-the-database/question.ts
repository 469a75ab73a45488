/** Question: can B tell from the database that A is running the query? */
import { prose, type Question } from '../../../shared/vocabulary.ts';

const WHY: Readonly<Record<string, string>> = {
  'look-for-the-table': prose`A’s table is invisible to others until A commits. So B runs the query
    too.`,
  row: prose`A has inserted a row, and B tries to insert the same one. The database blocks B until
    A’s transaction ends.`,
  'row-owner-dies': prose`A has inserted a row, so B’s insert of the same row blocks. When A
    crashes, its row is removed and B takes over.`,
  redis: 'A has written a key to Redis. B sees it at once and waits for the table.',
  'redis-owner-dies': prose`A has written a key to Redis, and B sees it at once. But A crashes, the
    key remains, and B waits forever.`,
};

export const question: Question = {
  stop: { kind: 'begin', node: 'B', type: 'get' },

  ask: () => ({
    text: prose`A is in the middle of query Q and has not committed. B wants the same result and
      looks for it. What does B find?`,
    choices: [
      { text: 'A’s table, partly filled', because: 'A is writing it right now.' },
      { text: 'A sign that A is working on Q', because: 'Otherwise both would do the same work.' },
      { text: 'No trace of A’s work on Q', because: 'A has not finished.' },
    ],
  }),

  tell(run) {
    const waits = run.first({ kind: 'fact', type: 'wants', data: { by: 'colleague' } });
    const look = run.first({ kind: 'deliver', node: 'FlowDB', peer: 'B' });
    const begins = run.first({ kind: 'begin', node: 'FlowDB', type: 'SELECT', nth: 2 });
    return {
      right: waits ? 1 : 2,
      happened: waits
        ? 'B found that A was working on the query.'
        : 'B found no trace of A’s work.',
      because: WHY[run.variant] ?? '',
      decides: waits ?? look,
      label: waits ? 'B has to wait' : 'B finds no table',
      shows: waits ?? begins,
    };
  },
};
