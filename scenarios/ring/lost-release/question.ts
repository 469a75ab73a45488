/** “Go on” may not arrive: what does the member do that should hear it? */
import { apart } from '../../../sim-core/run/played.ts';
import { prose, type Question } from '../../vocabulary.ts';
import { syncToA } from '../four-members.ts';
import { GOES_ON } from '../moments.ts';

export const question: Question = {
  stop: syncToA(3),

  ask: () => ({
    text: prose`All members have stopped. The Master now tells A to go on, but A’s connection may
      break at this very moment. What will A do?`,
    choices: [
      { text: 'go on, perhaps a little later', because: 'A message that is lost is sent again.' },
      { text: 'go on at once', because: 'Connections seldom break.' },
      { text: 'stand still for ever', because: 'It does not know that it has missed anything.' },
    ],
  }),

  tell(run) {
    const lost = run.first({ kind: 'lose', node: 'A', type: 'SYNC', data: { phase: 3 } });
    const goesOn = run.last({ ...GOES_ON, node: 'A' });
    const told = run.first({ kind: 'deliver', node: 'A', type: 'SYNC', data: { phase: 3 } });
    if (!lost) {
      return {
        right: 1,
        decides: told,
        label: 'A is told to go on',
        shows: goesOn,
        happened: 'A went on at once.',
        because: 'Its connection did not break this time, and the message arrived.',
      };
    }
    if (goesOn) {
      return {
        right: 0,
        decides: told,
        label: 'said again',
        shows: goesOn,
        happened: 'A went on a little later.',
        because: prose`The message was lost. A did not answer, so the Master sent it again, and it
          arrived ${apart(lost, told)} later.`,
      };
    }
    return {
      right: 2,
      decides: lost,
      label: '“go on” is lost',
      shows: null,
      happened: 'A stands still for ever.',
      because:
        run.variant === 'the-advice'
          ? prose`The message was lost. The Master does not wait for an answer to it, so it does not
              notice.`
          : prose`The message was lost, and the Master does not send it again. It waits for
              A’s answer, and A waits for the Master.`,
    };
  },

  often: (variant) => ({
    ask:
      variant === 'repeated'
        ? 'In how many of 100 runs does A have to be told again?'
        : 'In how many of 100 runs does A stand still for ever?',
    counts: variant === 'repeated' ? [0] : [2],
    yes: variant === 'repeated' ? 'had to be told again' : 'stood still for ever',
    no: 'went on at once',
  }),
};
