/** Question: thread safety isolates single calls. Does it also isolate a read and a write? */
import { beforeOrAfter, timeFrom } from '../../../../sim-core/lesson/run-history.ts';
import { prose, type Question } from '../../../shared/vocabulary.ts';
import sampled from './outcomes.json' with { type: 'json' };

/** Explanations for runs in which the next thread also read 10. */
const WHY_STALE: Readonly<Record<string, string>> = {
  'two-calls': prose`The library isolates single calls. It does not stop a thread from running
    between another thread’s \`get\` and \`update\`.`,
  'second-process': 'That thread runs in the other process, which has its own mutex.',
  'compare-and-swap':
    'That is harmless, because the thread’s swap is rejected and the thread retries.',
};

export const question: Question = {
  // Stops while only one read is under way, so that the next can still come early or late.
  stop(run) {
    const [, second] = run.all({ kind: 'begin', type: 'get' });
    const arrives = run.first({ kind: 'deliver', node: 'server' });
    return second && arrives && second.index < arrives.index ? second : arrives;
  },

  ask: () => ({
    text: prose`The counter holds *10*. The first thread to read it gets *10*, and goes on to
      write *11*. The next thread also has to read the counter.`,
    choices: [
      {
        text: 'The next thread reads *11*',
        because: 'The first thread finishes before the next one reads.',
      },
      {
        text: 'The next thread also reads *10*',
        because: 'It reads between the first thread’s two calls.',
      },
      {
        text: 'The next thread gets an error, because the counter is in use',
        because: 'A thread-safe library refuses concurrent access.',
        whyNot:
          'Neither the library nor the server knows that a read and a later write belong together.',
      },
    ],
  }),
  order: [1, 2, 0],
  sampled,

  tell(run) {
    const write = run.first({ kind: 'fact', type: 'committed' });
    const firstRead = run.first({ kind: 'deliver', node: 'server', type: 'get' });
    const secondRead = run.first({ kind: 'deliver', node: 'server', type: 'get', nth: 2 });
    const hasMutex = run.first({ kind: 'fact', type: 'holds' }) !== null;
    const isOld = (secondRead?.index ?? 0) < (write?.index ?? 0);
    const by = `${beforeOrAfter(secondRead, write)} the first write of 11`;
    const value = isOld ? '10' : '11';
    return {
      right: isOld ? 1 : 0,
      happened: `The next thread read *${value}*${isOld ? ', too' : ''}.`,
      because: isOld
        ? `Its \`get\` arrived ${by}. ${WHY_STALE[run.variant] ?? ''}`
        : hasMutex && secondRead?.peer === firstRead?.peer
          ? 'It had to wait for the mutex until the first thread had read and written.'
          : `Its \`get\` arrived ${by}. That was chance, because nothing made it wait.`,
      decides: secondRead,
      label: by,
      shows: run.first({ kind: 'end', type: 'get', data: { value }, nth: isOld ? 2 : 1 }),
      measure: timeFrom(write, secondRead),
    };
  },

  often: {
    ask: 'In how many of 100 runs does the next thread also read 10?',
    counts: [1],
    yes: 'had two threads that read 10',
    no: 'had only one thread that read 10',
    by: { title: 'Arrival of the second `get`, relative to the first write of 11', unit: 'ms' },
  },
};
