/** Question: what happens when a second user needs a query that is waiting for a thread? */
import { getField, timeFrom } from '../../../sim-core/lesson/run-history.ts';
import { COMPUTED } from '../../../sim-core/protocols/flowkit/claim-words.ts';
import { prose, type Question } from '../../vocabulary.ts';
import { formatLongGap } from '../format-gap.ts';

export const question: Question = {
  stop: { kind: 'end', type: 'store', nth: 4 },

  ask: () => ({
    text: prose`All three threads are busy, so the fourth query, Q4, has to wait. A colleague will
      soon need the result of Q4 too. What happens?`,
    choices: [
      { text: 'The colleague gets the result when Q4 is done', because: 'Q4 has been submitted.' },
      {
        text: 'Q4 is computed for the colleague at once',
        because: 'No thread has started it.',
      },
      { text: 'The colleague gets an error', because: 'There is no result yet.' },
    ],
  }),

  tell(run) {
    const request = run.first({ kind: 'begin', type: 'get' });
    const lock = run.first({
      kind: 'fact',
      type: 'committed',
      data: { key: 'Q4-state', value: 'queued' },
    });
    const end = run.first({ kind: 'end', type: 'get' });
    const isTwice = getField(end, 'value') === COMPUTED;
    const gap = formatLongGap(lock, request);
    return {
      right: isTwice ? 1 : end?.why === 'ok' ? 0 : 2,
      happened: isTwice
        ? 'Q4 was computed for the colleague at once, and again later.'
        : 'Q4 was computed once, for both.',
      because: isTwice
        ? prose`Q4 took its lock only when its job started, and the colleague asked ${gap} before
          that. So there was no sign of Q4 yet.`
        : run.variant === 'queued'
          ? 'The registry showed Q4 as *queued* from the moment it was submitted.'
          : prose`Q4 took its lock when its job started, and the colleague asked ${gap} after that.
            Until then there had been no sign of Q4.`,
      decides: request,
      label: `${gap} ${isTwice ? 'before' : 'after'} Q4 is registered`,
      shows: end,
      measure: timeFrom(lock, request),
    };
  },

  often: {
    ask: 'In how many of 100 runs is Q4 computed twice?',
    counts: [1],
    yes: 'computed it twice',
    no: 'computed it once',
    by: { title: 'Time of the colleague’s request, relative to Q4 taking its lock', unit: 'ms' },
  },
};
