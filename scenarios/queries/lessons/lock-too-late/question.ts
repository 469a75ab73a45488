/** Question: what happens when a second user needs a query that is waiting for a thread? */
import { getField, timeFrom } from '../../../../sim-core/lesson/run-history.ts';
import { COMPUTED } from '../../protocol/claims/claim-words.ts';
import { prose, type Question } from '../../../shared/vocabulary.ts';
import { formatLongGap } from '../format-gap.ts';
import sampled from './outcomes.json' with { type: 'json' };

export const question: Question = {
  stop: { kind: 'end', type: 'store', nth: 4 },

  ask: () => ({
    text: prose`All three threads are busy, so the fourth query, Q4, waits in the queue. Before or
      after Q4 gets a thread, a colleague needs its result. Nothing crashes.`,
    choices: [
      {
        text: 'Q4 is computed once, and the colleague gets that result',
        because: 'Q4 has already been submitted.',
      },
      {
        text: 'Q4 is computed twice, for the colleague and by the pool',
        because: 'Nothing shows that Q4 is on its way.',
        violates: 'paid-twice',
      },
      {
        text: 'The colleague gets an error, as there is no result yet',
        because: 'A missing table cannot be read.',
        whyNot: prose`A missing result is not an error: the colleague either waits for it or
          computes it.`,
      },
      {
        text: 'The colleague and Q4 wait for each other forever',
        because: 'Both need one of the three threads.',
        whyNot: prose`The colleague holds no thread of the pool, so Q4 gets one as soon as another
          query ends.`,
      },
    ],
  }),
  order: [2, 3, 0, 1],
  sampled,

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
          ? 'Redis showed Q4 as *queued* from the moment it was submitted.'
          : prose`Q4 took its lock when its job started, and the colleague asked ${gap} after that.
            Until then there had been no sign of Q4.`,
      decides: request,
      label: `${gap} ${isTwice ? 'before' : 'after'} Q4 is locked`,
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
