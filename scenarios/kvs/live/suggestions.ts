/** Things to try on the live KVS. */
import { ms } from '../../../sim-core/base/time.ts';
import type { LiveSystem } from '../../shared/live/system.ts';

export const SUGGESTIONS: LiveSystem['suggestions'] = [
  {
    title: 'Lose the watch-chaining race',
    steps: [
      {
        lines: ['A chain', 'B launch'],
        watch: 'A hears of the job and only then watches its state, so A never sees “reserved”.',
        takes: ms(220),
      },
      {
        title: 'follow the log instead',
        lines: ['A follow'],
        watch: 'The log was appended to and never overwritten, so A now sees every state.',
        takes: ms(120),
      },
    ],
  },
  {
    title: 'Win the watch-chaining race',
    steps: [
      {
        lines: ['A chain', 'B launch', 'pause B'],
        watch: 'B pauses after it reserves the job, so A’s second watch starts in time.',
        takes: ms(150),
      },
      {
        title: 'let the job go on',
        lines: ['resume B'],
        watch: 'A sees all three states, but only because the job was slow.',
        takes: ms(170),
      },
    ],
  },
  {
    title: 'Read a stale value',
    steps: [
      {
        lines: ['partition rank1 A', 'B put cpu 5'],
        watch: 'B’s commit succeeds, but the announcement cannot reach rank1.',
        takes: ms(70),
      },
      {
        title: 'read behind the partition',
        lines: ['A get cpu', 'A watch cpu'],
        watch: 'rank1 answers from its cache, so A reads the old value.',
        takes: ms(50),
      },
      {
        title: 'heal the partition',
        lines: ['heal'],
        watch: 'rank1 gets the announcement, fetches the new value and notifies A.',
        takes: ms(80),
      },
    ],
  },
  {
    title: 'Restart a watcher’s broker',
    steps: [
      { lines: ['A watch cpu'], watch: 'A’s watch reports the current value.', takes: ms(70) },
      {
        title: 'crash rank1, and write',
        lines: ['crash rank1', 'B put cpu 1', 'B put cpu 2'],
        watch: 'A loses its connection, and B commits two values meanwhile.',
        takes: ms(130),
      },
      {
        lines: ['restart rank1'],
        watch: 'A reconnects and watches again. It is notified of 2, and never of 1.',
        takes: ms(170),
      },
    ],
  },
];
