/** B reads a table that a cleaner wants to drop. */
import { timeFrom } from '../../../sim-core/run/played.ts';
import { prose, type Question } from '../../vocabulary.ts';
import { longApart } from '../long-apart.ts';

export const question: Question = {
  stop: { kind: 'begin', node: 'FlowDB', data: { key: 'B' } },

  ask: () => ({
    text: prose`Query B is going to read the table of query A, and a cleaner will come to drop that
      table. How does it end?`,
    choices: [
      {
        text: 'B finishes, and the table is dropped',
        because: 'The database makes the cleaner wait.',
      },
      { text: 'The table is dropped, and B fails', because: 'The cleaner may be faster.' },
      { text: 'Both wait for ever', because: 'Each may need something of the other.' },
      { text: 'The database ends one of them', because: 'It sees who waits for whom.' },
    ],
  }),

  tell(run) {
    const comes = run.first({ kind: 'begin', type: 'clear' });
    const dropped = run.first({ kind: 'end', type: 'clear', why: 'ok' });
    const stuck = run.first({ kind: 'fact', type: 'wants', data: { in: 'Redis' } });
    const read = run.first({ kind: 'fact', type: 'executed', data: { request: 'B' } });
    const by = longApart(read, comes);
    const measure = timeFrom(read, comes);
    if (!dropped) {
      return {
        right: 2,
        happened: 'Both wait for ever.',
        because: prose`The cleaner came ${by} before B had read the table, and marked A in Redis.
          Now it waits in the database for B, and B waits in Redis for the cleaner.`,
        decides: stuck,
        label: 'B asks about A again, and has to wait',
        shows: stuck,
        measure,
      };
    }
    return {
      right: 0,
      happened: 'B finished, and then the table was dropped.',
      because:
        (measure ?? 0) < 0
          ? prose`The cleaner had to wait until B had read the table. And B kept its SQL text, so it
            had nothing to ask the cleaner for.`
          : `B had read the table ${by} before the cleaner came.`,
      decides: comes,
      label: 'The cleaner comes',
      shows: dropped,
      measure,
    };
  },

  often: {
    ask: 'In how many of 100 runs do both wait for ever?',
    counts: [2],
    yes: 'got stuck',
    no: 'ended well',
    by: { title: 'When the cleaner came, from when B had read the table', unit: 'ms' },
  },
};
