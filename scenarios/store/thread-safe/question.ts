/** What “thread safe” keeps apart: one call from another, and not two calls from two others. */
import { beforeOrAfter, timeFrom } from '../../../sim-core/run/played.ts';
import { prose, type Question } from '../../vocabulary.ts';

/** What is said where the next thread read 10 as well. */
const TOO: Readonly<Record<string, string>> = {
  'two-calls': prose`The handle keeps single calls apart. It does not keep a thread out between
    another one’s \`get\` and \`update\`.`,
  'second-process': 'It is in the other process, and that has a mutex of its own.',
  'compare-and-swap': 'That does no harm: its swap is refused, and it tries again.',
};

export const question: Question = {
  stop: { kind: 'deliver', node: 'server' },

  ask: () => ({
    text: prose`All calls are thread safe. One thread is about to read 10, and will add one. What
      will the next thread read?`,
    choices: [
      { text: '*11*', because: 'Thread safe means one thread after the other.' },
      { text: '*10*', because: 'Each call is safe, but there are two of them.' },
      { text: 'nothing: it gets an error', because: 'The first thread is not done yet.' },
    ],
  }),

  tell(run) {
    const write = run.first({ kind: 'fact', type: 'committed' });
    const reader = run.first({ kind: 'deliver', node: 'server', type: 'get' });
    const look = run.first({ kind: 'deliver', node: 'server', type: 'get', nth: 2 });
    const hasMutex = run.first({ kind: 'fact', type: 'holds' }) !== null;
    const isOld = (look?.index ?? 0) < (write?.index ?? 0);
    const by = `${beforeOrAfter(look, write)} the first 11`;
    const value = isOld ? '10' : '11';
    return {
      right: isOld ? 1 : 0,
      happened: `The next thread read *${value}*${isOld ? ', too' : ''}.`,
      because: isOld
        ? `Its \`get\` came ${by}. ${TOO[run.variant] ?? ''}`
        : hasMutex && look?.peer === reader?.peer
          ? 'It had to wait for the mutex until the first thread had read and written.'
          : `Its \`get\` came ${by}. That was luck: nothing made it wait.`,
      decides: look,
      label: by,
      shows: run.first({ kind: 'end', type: 'get', data: { value }, nth: isOld ? 2 : 1 }),
      measure: timeFrom(write, look),
    };
  },

  often: {
    ask: 'In how many of 100 runs does the next thread read 10, too?',
    counts: [1],
    yes: 'had two threads that read 10',
    no: 'had only one thread that read 10',
    by: { title: 'When the second `get` reached the server, from the first 11', unit: 'ms' },
  },
};
