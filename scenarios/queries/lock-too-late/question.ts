/** A query waits for a thread, and a second user needs it. */
import { saidIn, timeFrom } from '../../../sim-core/run/played.ts';
import { prose, type Question } from '../../vocabulary.ts';
import { longApart } from '../long-apart.ts';

export const question: Question = {
  stop: { kind: 'end', type: 'store', nth: 4 },

  ask: () => ({
    text: prose`Three threads are busy, so the fourth query, Q4, has to wait for one. Soon a
      colleague will need the result of Q4, too: what happens?`,
    choices: [
      { text: 'The colleague gets it when Q4 is done', because: 'It has been handed in.' },
      {
        text: 'Q4 is worked out for the colleague at once',
        because: 'No thread has begun with it.',
      },
      { text: 'The colleague gets an error', because: 'There is no result yet.' },
    ],
  }),

  tell(run) {
    const asks = run.first({ kind: 'begin', type: 'get' });
    const lock = run.first({
      kind: 'fact',
      type: 'committed',
      data: { key: 'Q4-state', value: 'queued' },
    });
    const end = run.first({ kind: 'end', type: 'get' });
    const isTwice = saidIn(end, 'value') === 'worked out';
    const by = longApart(lock, asks);
    return {
      right: isTwice ? 1 : end?.why === 'ok' ? 0 : 2,
      happened: isTwice
        ? 'Q4 was worked out for the colleague at once, and again later.'
        : 'Q4 was worked out once, for both.',
      because: isTwice
        ? prose`Q4 took its lock only when its job began, and the colleague had asked ${by} before
          that. So there was no sign of Q4 yet.`
        : run.variant === 'queued'
          ? 'The list said that Q4 was *queued*, from the moment when it was handed in.'
          : prose`Q4 took its lock when its job began, and the colleague asked ${by} after that.
            Until then there had been no sign of Q4.`,
      decides: asks,
      label: `${by} ${isTwice ? 'before' : 'after'} Q4 is on the list`,
      shows: end,
      measure: timeFrom(lock, asks),
    };
  },

  often: {
    ask: 'In how many of 100 runs is Q4 worked out twice?',
    counts: [1],
    yes: 'worked it out twice',
    no: 'worked it out once',
    by: { title: 'When the colleague asked, from when Q4 took its lock', unit: 'ms' },
  },
};
