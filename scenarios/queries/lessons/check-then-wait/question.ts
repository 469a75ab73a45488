/** Question: can a query appear to be neither running nor queued? */
import type { Pattern } from '../../../../sim-core/kernel/events/pattern.ts';
import { pickEarlier } from '../../../../sim-core/lesson/run-history.ts';
import { COMPUTED } from '../../protocol/claims/claim-words.ts';
import { prose, type Question } from '../../../shared/vocabulary.ts';
import { formatLongGap } from '../format-gap.ts';
import sampled from './outcomes.json' with { type: 'json' };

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
    text: prose`Query D is queued behind query P, and about to start. Four users check D’s state at
      about that time.`,
    choices: [
      {
        text: 'Every user gets *yes* to one of the two checks',
        because: 'D is always in one of the two states.',
      },
      {
        text: 'A user gets *no* twice, as D starts between the checks',
        because: 'Each reply is true when it is sent.',
        violates: 'returned-without-result',
      },
      {
        text: 'A user gets *no* twice, as the replies are reordered',
        because: 'One reply overtakes the other.',
        whyNot: prose`A user sends the second check only after the reply to the first, so they
          cannot be reordered.`,
      },
      {
        text: 'A user gets *no* twice, as D is briefly in neither state',
        because: 'D leaves the queue before it starts.',
        whyNot: prose`The state is one value that changes atomically, so there is no moment between
          the two states.`,
      },
    ],
  }),
  order: [0, 2, 3, 1],
  sampled,

  tell(run) {
    const queryStart = run.first(BEGINS);
    const misled = run.first({ kind: 'end', type: 'get', data: { value: COMPUTED } });
    const user = misled?.part ?? '';
    const request = run.first({ kind: 'begin', part: user, type: 'get' });
    return {
      right: misled ? 1 : 0,
      happened: misled
        ? 'A user got *no* twice, because D started between the checks.'
        : 'Each user got *yes* once.',
      because: misled
        ? prose`That user started checking ${formatLongGap(request, queryStart)} before D ran. D was
          still queued at the first check and running at the second, so the user computes D again.`
        : prose`None of the four was between its two checks when D started. The window is only a few
          milliseconds.`,
      decides: queryStart,
      label: misled ? 'D starts between two checks' : 'D starts',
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
