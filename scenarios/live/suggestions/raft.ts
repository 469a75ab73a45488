/** Things to try on the live Raft cluster. */
import { ms } from '../../../sim-core/base/time.ts';
import type { Suggestion } from '../../../sim-core/lesson/live.ts';

const FIRST_WRITE = {
  lines: ['A write 1'],
  watch: 'The leader replies to A once a majority has the entry.',
  takes: ms(200),
};

export const SUGGESTIONS: readonly Suggestion[] = [
  {
    title: 'Crash the leader',
    // A crash at this moment has one candidate. A crash at the start splits the vote.
    delay: ms(50),
    steps: [
      {
        lines: ['crash leader'],
        watch: 'The heartbeats stop, so the others elect a new leader.',
        takes: ms(400),
      },
      {
        title: 'write to the new leader',
        lines: ['A write 1'],
        watch: 'Four servers are still a majority, so the write commits.',
        takes: ms(200),
      },
      {
        title: 'restart the old leader',
        lines: ['restart crashed'],
        watch: 'The old leader returns as a follower, and receives the entries that it missed.',
        takes: ms(200),
      },
    ],
  },
  {
    title: 'Write on both sides of a partition',
    steps: [
      FIRST_WRITE,
      {
        title: 'partition, and write twice',
        lines: ['partition leader follower A', 'A write 2', 'B write 3'],
        watch: 'The old leader cannot commit A’s write. Wait until a new leader commits B’s.',
        takes: ms(600),
      },
      {
        title: 'heal the partition',
        lines: ['heal'],
        watch: 'The old leader steps down and deletes A’s entry. A’s retry then commits.',
        takes: ms(320),
      },
    ],
  },
  {
    title: 'Read a stale value',
    bugs: ['local-reads'],
    steps: [
      FIRST_WRITE,
      {
        title: 'cut off the leader, and write',
        lines: ['partition leader A', 'B write 2'],
        watch: 'The others elect a new leader. Wait until B’s write of 2 returns.',
        takes: ms(600),
      },
      {
        title: 'read from the old leader',
        lines: ['A read'],
        watch: 'The old leader still believes that it leads, so A reads the stale value 1.',
        takes: ms(60),
      },
    ],
  },
];
