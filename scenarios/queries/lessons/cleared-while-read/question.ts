/** Question: what happens when B reads a table that a cleaner wants to drop? */
import { timeFrom } from '../../../../sim-core/lesson/run-history.ts';
import { prose, type Question } from '../../../shared/vocabulary.ts';
import { formatLongGap } from '../format-gap.ts';
import sampled from './outcomes.json' with { type: 'json' };

export const question: Question = {
  stop: { kind: 'begin', node: 'FlowDB', data: { key: 'B' } },

  ask: () => ({
    text: prose`Query B starts to read table A in a transaction. The cleaner starts on table A
      during that read or after it. FlowDB detects deadlocks among its own locks only.`,
    choices: [
      { text: 'B finishes, and then the table is dropped', because: 'The cleaner comes second.' },
      {
        text: 'The table is dropped, and B fails',
        because: 'The cleaner is faster than B.',
        whyNot: 'The cleaner cannot drop the table until its reader, B, has committed.',
      },
      {
        text: 'B and the cleaner both wait forever',
        because: 'Each needs something from the other.',
        violates: 'deadlock',
      },
      {
        text: 'FlowDB aborts B or the cleaner',
        because: 'Databases break deadlocks.',
        whyNot: prose`FlowDB sees only that the cleaner waits for B. B’s wait is in Redis, so FlowDB
          finds no cycle.`,
      },
    ],
  }),
  order: [1, 0, 3, 2],
  sampled,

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
        happened: 'B and the cleaner wait for each other forever.',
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
          ? prose`The cleaner had to wait until B finished reading. B did not check Redis again, so
            it never had to wait for the cleaner.`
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
