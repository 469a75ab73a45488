/** Question: what happens when B reads a table that a cleaner wants to drop? */
import { timeFrom } from '../../../sim-core/lesson/run-history.ts';
import { prose, type Question } from '../../vocabulary.ts';
import { formatLongGap } from '../format-gap.ts';

export const question: Question = {
  stop: { kind: 'begin', node: 'FlowDB', data: { key: 'B' } },

  ask: () => ({
    text: prose`Query B is about to read the table of query A, and a cleaner will try to drop that
      table. What happens?`,
    choices: [
      {
        text: 'B finishes, and the table is dropped',
        because: 'The database makes the cleaner wait.',
      },
      { text: 'The table is dropped, and B fails', because: 'The cleaner may be faster.' },
      { text: 'Both wait forever', because: 'Each may need something from the other.' },
      { text: 'The database aborts one of them', because: 'It sees who waits for whom.' },
    ],
  }),

  tell(run) {
    const arrives = run.first({ kind: 'begin', type: 'clear' });
    const dropped = run.first({ kind: 'end', type: 'clear', why: 'ok' });
    const stuck = run.first({ kind: 'fact', type: 'wants', data: { in: 'Redis' } });
    const read = run.first({ kind: 'fact', type: 'executed', data: { request: 'B' } });
    const gap = formatLongGap(read, arrives);
    const measure = timeFrom(read, arrives);
    if (!dropped) {
      return {
        right: 2,
        happened: 'Both wait forever.',
        because: prose`The cleaner arrived ${gap} before B finished reading, and marked A in Redis.
          Now the cleaner waits for B in the database, and B waits for the cleaner in Redis.`,
        decides: stuck,
        label: 'B checks A again and has to wait',
        shows: stuck,
        measure,
      };
    }
    return {
      right: 0,
      happened: 'B finished, and then the table was dropped.',
      because:
        (measure ?? 0) < 0
          ? prose`The cleaner had to wait until B finished reading. B kept its SQL text, so it never
            had to wait for the cleaner.`
          : `B finished reading ${gap} before the cleaner arrived.`,
      decides: arrives,
      label: 'The cleaner arrives',
      shows: dropped,
      measure,
    };
  },

  often: {
    ask: 'In how many of 100 runs do both wait forever?',
    counts: [2],
    yes: 'deadlocked',
    no: 'finished',
    by: { title: 'Arrival of the cleaner, relative to the end of B’s read', unit: 'ms' },
  },
};
