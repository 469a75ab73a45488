/** Can a query be neither running nor queued? */
import type { Pattern } from '../../../sim-core/kernel/pattern.ts';
import { earlierOf } from '../../../sim-core/run/played.ts';
import { prose, type Question } from '../../vocabulary.ts';
import { longApart } from '../long-apart.ts';

const BEGINS: Pattern = {
  kind: 'fact',
  type: 'committed',
  data: { key: 'D-state', value: 'executing' },
};

export const question: Question = {
  // With one question there are no two answers.
  variants: ['separate-reads'],
  stop: (run) => earlierOf(run.first({ kind: 'begin', type: 'get' }), run.first(BEGINS)),

  ask: () => ({
    text: prose`D is queued and about to run, and four users ask *is it running?*, then *is it
      queued?* Will one of them hear *no* both times?`,
    choices: [
      { text: 'No', because: 'It is always one of the two.' },
      {
        text: 'Yes, because D begins in between',
        because: 'Each answer is true when it is given.',
      },
      { text: 'Yes, because an answer comes late', because: 'Messages may overtake each other.' },
    ],
  }),

  tell(run) {
    const begins = run.first(BEGINS);
    const misled = run.first({ kind: 'end', type: 'get', data: { value: 'worked out' } });
    const user = misled?.part ?? '';
    const asks = run.first({ kind: 'begin', part: user, type: 'get' });
    return {
      right: misled ? 1 : 0,
      happened: misled ? `${user} was told *no* twice.` : 'Each of them was told *yes* once.',
      because: misled
        ? prose`${user} began to ask ${longApart(asks, begins)} before D ran: D was still queued at
          the first question, and running at the second. So ${user} has D worked out again.`
        : prose`None of the four was between its two questions when D began. That is a matter of
          milliseconds.`,
      decides: begins,
      label: misled ? `D begins between ${user}’s questions` : 'D begins',
      shows: misled ? run.first({ kind: 'begin', node: 'FlowDB', type: 'SELECT' }) : null,
    };
  },

  often: {
    ask: 'In how many of 100 runs is a user told *no* twice?',
    counts: [1],
    yes: 'told a user no twice',
    no: 'told each user yes once',
  },
};
