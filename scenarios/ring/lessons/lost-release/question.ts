/** Question: what does a member do if the message that resumes it (SYNC 3) may be lost? */
import { formatGap } from '../../../../sim-core/lesson/run-history.ts';
import { prose, type Question } from '../../../shared/vocabulary.ts';
import { syncToA } from '../four-members.ts';
import { RESUMES } from '../patterns.ts';
import sampled from './outcomes.json' with { type: 'json' };

export const question: Question = {
  stop: syncToA(3),

  ask: () => ({
    text: 'The Master now tells all members to resume. A’s connection may break at this moment.',
    choices: [
      {
        text: 'A resumes late, when the message is resent',
        because: 'A lost message is sent again.',
        whyNot: 'The Master sends *resume* only once, and reconnecting does not resend it.',
      },
      { text: 'A resumes at once, with the others', because: 'The connection holds.' },
      {
        text: 'A stays stopped forever',
        because: 'A does not know that it missed anything.',
        whyNot: 'The Master resends *resume* until A acknowledges it.',
        violates: 'member-stands-for-ever',
      },
      {
        text: 'A resumes by itself after reconnecting',
        because: 'A new connection means a fresh start.',
        whyNot: 'A stopped member waits for *resume*, and reconnecting tells it nothing.',
      },
    ],
  }),
  order: [0, 1, 3, 2],
  sampled,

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
        happened: 'A resumed late, when the message was resent.',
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
