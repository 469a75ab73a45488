/** Things to try on the live store. */
import { ms } from '../../../sim-core/base/time.ts';
import type { Suggestion } from '../../../sim-core/lesson/live.ts';

const ROUND_TRIP = ms(35);

export const SUGGESTIONS: readonly Suggestion[] = [
  {
    title: 'Race a put against an update',
    steps: [
      {
        lines: ['A put car roadster', 'B update car sedan'],
        watch: 'B’s update arrives first and creates the entry, so the server rejects A’s put.',
        takes: ROUND_TRIP,
      },
      {
        title: 'read the key',
        lines: ['A get car'],
        watch:
          'A reads sedan. In the other order, its put succeeds and its value is silently lost.',
        takes: ROUND_TRIP,
      },
    ],
  },
  {
    title: 'Hold the put, so that the update wins',
    steps: [
      {
        lines: ['A put bike tandem', 'B update bike racer', 'hold A server put'],
        watch: 'A’s put is held, so B’s update creates the entry.',
        takes: ROUND_TRIP,
      },
      {
        title: 'release the put',
        lines: ['release A server put'],
        watch: 'The entry exists, so the server rejects the put and keeps B’s value.',
        takes: ROUND_TRIP,
      },
    ],
  },
  {
    title: 'Lose an acknowledged write',
    bugs: ['no-disk'],
    steps: [
      {
        lines: ['A update boat canoe'],
        watch: 'The server acknowledges the write, but has it only in memory.',
        takes: ROUND_TRIP,
      },
      {
        title: 'restart the server',
        lines: ['crash server', 'restart server'],
        watch: 'The server restarts without its entries.',
        takes: ROUND_TRIP,
      },
      {
        title: 'read the key',
        lines: ['B get boat'],
        watch: 'B does not find the entry, although A’s write was acknowledged.',
        takes: ROUND_TRIP,
      },
    ],
  },
];
