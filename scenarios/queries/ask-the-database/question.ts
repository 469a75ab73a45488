/** Can B see in the database that A is at work? */
import { prose, type Question } from '../../vocabulary.ts';

const WHY: Readonly<Record<string, string>> = {
  'look-for-the-table': prose`A has not committed yet, and until then only A can see its table. So B
    has the query worked out, too.`,
  row: prose`A has inserted a row, and B wants to insert the same one. The database makes B wait
    until A’s transaction is over.`,
  'row-owner-dies': prose`A has inserted a row, and B has to wait before it can insert the same one.
    When A dies, its row is removed, and B takes over.`,
  redis: 'A has written a key into Redis, and B sees that at once. So it waits for the table.',
  'redis-owner-dies': prose`A has written a key into Redis, and B sees that at once. But A dies, its
    key stays, and B waits for ever.`,
};

export const question: Question = {
  stop: { kind: 'begin', node: 'B', type: 'get' },

  ask: () => ({
    text: prose`A is working on a query, and will write the result into a new table. B wants the
      same result, and looks for it: what does B find?`,
    choices: [
      { text: 'A’s table, half full', because: 'A is writing it right now.' },
      { text: 'A sign that A is working on it', because: 'Otherwise both would do the same.' },
      { text: 'Nothing', because: 'A has not finished.' },
    ],
  }),

  tell(run) {
    const waits = run.first({ kind: 'fact', type: 'wants', data: { by: 'colleague' } });
    const look = run.first({ kind: 'deliver', node: 'FlowDB', peer: 'B' });
    const begins = run.first({ kind: 'begin', node: 'FlowDB', type: 'SELECT', nth: 2 });
    return {
      right: waits ? 1 : 2,
      happened: waits ? 'B found that A was working on it.' : 'B found nothing.',
      because: WHY[run.variant] ?? '',
      decides: waits ?? look,
      label: waits ? 'B has to wait' : 'B finds no table',
      shows: waits ?? begins,
    };
  },
};
