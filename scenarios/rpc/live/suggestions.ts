/** Things to try on the live RPC server. */
import { ms, seconds } from '../../../sim-core/base/time.ts';
import type { LiveSystem } from '../../shared/live/system.ts';

export const SUGGESTIONS: LiveSystem['suggestions'] = [
  {
    title: 'Deposit twice with one call',
    bugs: ['no-keys'],
    steps: [
      { lines: ['A deposit 10'], watch: 'S deposits 10, and sends its reply.', takes: ms(730) },
      {
        title: 'drop the reply',
        lines: ['drop S A reply'],
        watch: 'A cannot tell that its call was executed. It retries, and S deposits 10 again.',
        takes: seconds(4),
      },
    ],
  },
  {
    title: 'Give up on a call that still happens',
    steps: [
      {
        lines: ['A deposit 10', 'hold A S request'],
        watch: 'A gets no reply, times out three times and gives up.',
        takes: seconds(7.6),
      },
      {
        title: 'release the request',
        lines: ['release A S'],
        watch: 'S executes the deposit after all, because giving up cancels nothing.',
        takes: seconds(2),
      },
    ],
  },
  {
    title: 'Wait behind a slow call',
    steps: [
      {
        lines: ['A audit', 'B deposit 10', 'B deposit 5'],
        watch: 'S has one thread, so B times out behind the audit. No retry is executed again.',
        takes: seconds(6.5),
      },
    ],
  },
];
