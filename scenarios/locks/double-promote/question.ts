/** Question: the result when two threads add 1 and write one at a time. */
import { beforeOrAfter, getField, timeFrom } from '../../../sim-core/lesson/run-history.ts';
import { prose, type Question } from '../../vocabulary.ts';

const RESULTS = ['12', '11', '10'];

export const question: Question = {
  stop: { kind: 'begin', type: 'add' },

  ask: () => ({
    text: prose`P1 and P2 each read the counter, *10*, and add 1. A lock allows only one writer at a
      time. What is the result?`,
    choices: [
      { text: '*12*', because: 'They take turns.' },
      { text: '*11*', because: 'Both may add 1 to the same 10.' },
      { text: '*10*', because: 'Each waits until the other stops reading.' },
    ],
  }),

  tell(run) {
    const write = run.first({ kind: 'fact', type: 'committed' });
    const lastWrite = run.last({ kind: 'fact', type: 'committed' });
    const [first, last] = [write?.part ?? '', lastWrite?.part ?? ''];
    const read = run.last({ kind: 'fact', part: last, type: 'read' });
    const result = getField(lastWrite, 'value');
    const refused = run.first({ kind: 'step', part: last, enters: 'refused' });
    const isLost = result === '11';
    const by = `${beforeOrAfter(read, write)} ${first}`;
    return {
      right: RESULTS.indexOf(result),
      happened: isLost ? 'The result is *11*: an update is lost.' : `The result is *${result}*.`,
      because: isLost
        ? prose`${last} read *10* ${by} wrote *11*. ${last} waited for the write lock, but did not
          read again.`
        : refused
          ? prose`${first} was already waiting to write, so ${last} was rejected. ${last} had to
            read again and got *11*.`
          : `${last} read the counter ${by} wrote, and got *11*.`,
      decides: refused ?? read,
      label: refused ? `${last} is rejected` : `${last} reads ${by} writes`,
      shows: lastWrite,
      measure: timeFrom(write, read),
    };
  },

  often: {
    ask: 'In how many of 100 runs is one of the two updates lost?',
    counts: [1],
    yes: 'lost an update',
    no: 'counted both',
    by: { title: 'The second writer’s read, relative to the first write', unit: 'ms' },
  },
};
