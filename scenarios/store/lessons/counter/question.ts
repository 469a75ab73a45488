/** Question: do two increments take the counter from 10 to 12? */
import { ms } from '../../../../sim-core/base/time.ts';
import { beforeOrAfter, getField, timeFrom } from '../../../../sim-core/lesson/run-history.ts';
import { drop, prose, type Question } from '../../../shared/vocabulary.ts';
import { firstArrival, otherClient } from '../arrivals.ts';
import sampled from './outcomes.json' with { type: 'json' };

const WRITES = ['update', 'get_update', 'compare_and_swap'];

export const question: Question = {
  stop: { kind: 'deliver', node: 'server' },

  ask: () => ({
    text: 'The counter holds 10, and A and B each add one.',
    choices: [
      { text: 'The counter ends at *12*', because: 'Ten plus one plus one.' },
      {
        text: 'The counter ends at *11*',
        because: 'Both may start from 10.',
        violates: 'update-lost',
      },
      {
        text: 'The counter ends at *10*',
        because: 'Two concurrent changes undo each other.',
        whyNot: 'Every write stores one more than a value that was read, so at least 11.',
      },
    ],
  }),
  order: [2, 1, 0],
  sampled,

  tell(run) {
    const write = run.first({ kind: 'fact', type: 'committed' });
    const writer = firstArrival(run, 'A', ...WRITES)?.at === write?.at ? 'A' : 'B';
    const later = otherClient(writer);
    const read = firstArrival(run, later, 'get');
    const readTiming = beforeOrAfter(read, write);
    const last = run.last({ kind: 'fact', type: 'committed' });
    const rejected = run.first({ kind: 'end', node: later, why: 'fail' });
    const right = ['12', '11', '10'].indexOf(getField(last, 'value'));
    const detail = run.first({ kind: 'fact', type: 'noticed' })
      ? 'The reply said that the write had replaced 11, not 10.'
      : 'Each call was atomic, but the read and write together were not.';
    const whyLost = prose`${later} read the counter ${readTiming} ${writer}’s 11 arrived, and also
      wrote 11. ${detail}`;
    const whyRejected = prose`${later} also read 10, but its write of 11 was rejected. ${later} then
      added one to the stored 11.`;
    const whySequential = `${later} read the counter ${readTiming} ${writer}’s 11 arrived.`;
    return {
      right,
      happened:
        right === 0
          ? 'The counter holds *12*.'
          : 'The counter holds *11*, so one increment was lost.',
      because: right > 0 ? whyLost : rejected ? whyRejected : whySequential,
      decides: rejected ?? read,
      label: rejected ? `${later}’s swap is rejected` : `${readTiming} the first write`,
      shows: last,
      measure: timeFrom(write, read),
    };
  },

  often: {
    ask: 'In how many of 100 runs does the counter end at 11?',
    counts: [1],
    yes: 'ended at 11',
    no: 'ended at 12',
    by: { title: 'Arrival of the second `get`, relative to the first write', unit: 'ms' },
  },
  next: {
    ask: 'Which single message could you delay so that the counter ends at 12?',
    answer: 'A’s `get`, by 10 ms. It then returns B’s 11.',
    change: { ...drop('A', 'server', 'get'), do: 'delay', by: ms(10) },
  },
};
