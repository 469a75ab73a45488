/** Question: what does a member do if the message that resumes it (SYNC 3) may be lost? */
import { formatGap } from '../../../sim-core/lesson/run-history.ts';
import { prose, type Question } from '../../vocabulary.ts';
import { syncToA } from '../four-members.ts';
import { RESUMES } from '../patterns.ts';

export const question: Question = {
  stop: syncToA(3),

  ask: () => ({
    text: prose`All members have stopped. The Master now tells A to resume, but A’s connection may
      break at this moment. What will A do?`,
    choices: [
      { text: 'resume, perhaps a little later', because: 'A lost message is resent.' },
      { text: 'resume immediately', because: 'Connections rarely break.' },
      { text: 'stay stopped forever', because: 'It does not know that it missed anything.' },
    ],
  }),

  tell(run) {
    const lost = run.first({ kind: 'lose', node: 'A', type: 'SYNC', data: { phase: 3 } });
    const resumes = run.last({ ...RESUMES, node: 'A' });
    const delivery = run.first({ kind: 'deliver', node: 'A', type: 'SYNC', data: { phase: 3 } });
    if (!lost) {
      return {
        right: 1,
        decides: delivery,
        label: 'A is told to resume',
        shows: resumes,
        happened: 'A resumed immediately.',
        because: 'Its connection did not break in this run, so the message arrived.',
      };
    }
    if (resumes) {
      return {
        right: 0,
        decides: delivery,
        label: 'resent',
        shows: resumes,
        happened: 'A resumed a little later.',
        because: prose`The message was lost. A did not reply, so the Master resent the message,
          which arrived ${formatGap(lost, delivery)} later.`,
      };
    }
    return {
      right: 2,
      decides: lost,
      label: '“resume” is lost',
      shows: null,
      happened: 'A stays stopped forever.',
      because:
        run.variant === 'the-advice'
          ? prose`The message was lost. The Master does not wait for a reply, so it does not
            notice.`
          : prose`The message was lost, and the Master does not resend it. The Master waits for A’s
            reply, and A waits for the Master.`,
    };
  },

  often: (variant) => ({
    ask:
      variant === 'repeated'
        ? 'In how many of 100 runs must the Master resend the message to A?'
        : 'In how many of 100 runs does A stay stopped forever?',
    counts: variant === 'repeated' ? [0] : [2],
    yes: variant === 'repeated' ? 'needed a resend' : 'stayed stopped forever',
    no: 'resumed immediately',
  }),
};
