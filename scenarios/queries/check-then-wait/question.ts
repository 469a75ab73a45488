/** Question: can a query appear to be neither running nor queued? */
import type { Pattern } from '../../../sim-core/kernel/pattern.ts';
import { pickEarlier } from '../../../sim-core/lesson/run-history.ts';
import { COMPUTED } from '../../../sim-core/protocols/flowkit/claim-words.ts';
import { prose, type Question } from '../../vocabulary.ts';
import { formatLongGap } from '../format-gap.ts';

const BEGINS: Pattern = {
  kind: 'fact',
  type: 'committed',
  data: { key: 'D-state', value: 'executing' },
};

export const question: Question = {
  // The question does not apply to the variant with a single read.
  variants: ['separate-reads'],
  stop: (run) => pickEarlier(run.first({ kind: 'begin', type: 'get' }), run.first(BEGINS)),

  ask: () => ({
    text: prose`Query D is queued and about to run. Four users ask *is it running?* and then *is it
      queued?* Will any of them get *no* both times?`,
    choices: [
      { text: 'No', because: 'It is always one of the two.' },
      {
        text: 'Yes, because D starts in between',
        because: 'Each reply is true when it is sent.',
      },
      { text: 'Yes, because a reply is delayed', because: 'Messages may be reordered.' },
    ],
  }),

  tell(run) {
    const queryStart = run.first(BEGINS);
    const misled = run.first({ kind: 'end', type: 'get', data: { value: COMPUTED } });
    const user = misled?.part ?? '';
    const request = run.first({ kind: 'begin', part: user, type: 'get' });
    return {
      right: misled ? 1 : 0,
      happened: misled ? `${user} got *no* twice.` : 'Each user got *yes* once.',
      because: misled
        ? prose`${user} started checking ${formatLongGap(request, queryStart)} before D ran. D was
          still queued at the first check and running at the second, so ${user} computes D again.`
        : prose`None of the four was between its two checks when D started. The window is only a few
          milliseconds.`,
      decides: queryStart,
      label: misled ? `D starts between ${user}’s checks` : 'D starts',
      shows: misled ? run.first({ kind: 'begin', node: 'FlowDB', type: 'SELECT' }) : null,
    };
  },

  often: {
    ask: 'In how many of 100 runs does a user get *no* twice?',
    counts: [1],
    yes: 'gave a user no twice',
    no: 'gave each user yes once',
  },
};
