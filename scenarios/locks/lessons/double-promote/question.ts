/** Question: the result when two threads add 1 and write one at a time. */
import {
  beforeOrAfter,
  getField,
  timeFrom,
  type RunHistory,
} from '../../../../sim-core/lesson/run-history.ts';
import { prose, type Question } from '../../../shared/vocabulary.ts';
import sampled from './outcomes.json' with { type: 'json' };

const RESULTS = ['12', '11', '10'];

export const question: Question = {
  stop: { kind: 'fact', type: 'read' },

  ask: () => ({
    text: 'The counter holds *10*. P1 and P2 each start at a random time and add one.',
    choices: [
      { text: 'The counter ends at *12*', because: 'The lock makes the writers take turns.' },
      {
        text: 'The counter ends at *11*',
        because: 'Both add one to the same 10.',
        violates: 'update-lost',
      },
      {
        text: 'The threads deadlock, and the counter stays at *10*',
        because: 'Each waits until the other stops reading.',
        whyNot: prose`A thread gives up its read lock before it waits, so it cannot block the other
          thread.`,
        violates: 'deadlock',
      },
    ],
  }),
  order: [2, 1, 0],
  sampled,

  tell(run) {
    const write = run.first({ kind: 'fact', type: 'committed' });
    const lastWrite = run.last({ kind: 'fact', type: 'committed' });
    const first = write?.part ?? '';
    const last = lastWrite?.part ?? '';
    const read = run.last({ kind: 'fact', part: last, type: 'read' });
    const result = getField(lastWrite, 'value');
    const refused = run.first({ kind: 'step', part: last, enters: 'refused' });
    const isLost = result === '11';
    const by = `${beforeOrAfter(read, write)} ${first}`;
    return {
      right: RESULTS.indexOf(result),
      happened: isLost
        ? 'The counter ended at *11*, so one update was lost.'
        : `The counter ended at *${result}*.`,
      because: isLost
        ? prose`${last} read the counter ${by} wrote, and got *10*. ${last} waited for the write
          lock, but did not read again.`
        : refused
          ? prose`${first} was already waiting to write, so ${last} was rejected. ${last} had to
            read again and got *11*.`
          : `${last} read the counter ${by} wrote, and got *11*.`,
      decides: refused ?? read,
      label: refused ? `${last} is rejected` : `${last} reads ${by} writes`,
      shows: lastWrite,
      measure: timeFrom(write, findSecondRead(run, first)),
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

/** Returns the read on which the second writer's first write rests. */
function findSecondRead(run: RunHistory, firstWriter: string) {
  const write = run
    .all({ kind: 'fact', type: 'committed' })
    .find(({ part }) => part !== firstWriter);
  return write ? run.before(write).last({ kind: 'fact', part: write.part, type: 'read' }) : null;
}
