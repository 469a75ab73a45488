/** Things to try on the live Raft cluster. */
import { ms } from '../../../sim-core/base/time.ts';
import type { Suggestion } from '../../../sim-core/lesson/live.ts';

const FIRST_WRITE = {
  lines: ['A write 1'],
  watch: 'The leader replies to A once a majority has the entry.',
  takes: ms(200),
};

const ISOLATE = { lines: ['isolate follower'], takes: ms(550) };
const REJOIN = { title: 'let the follower rejoin', lines: ['heal'], takes: ms(250) };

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
  {
    title: 'Split the vote',
    steps: [
      {
        lines: ['crash leader', 'timeout S1', 'timeout S4'],
        watch: 'S1 and S4 get two votes each, so neither has a majority.',
        takes: ms(100),
      },
      {
        title: 'write, and wait for a leader',
        lines: ['A write 1'],
        watch: 'Random timeouts break the tie in the next term, and the write commits.',
        takes: ms(450),
      },
    ],
  },
  {
    title: 'Repair a log',
    steps: [
      FIRST_WRITE,
      {
        title: 'make the logs differ',
        // A crashes, because its retry would put the deleted write back at once.
        lines: ['A write 2', 'crash A', 'partition leader A', 'B write 3'],
        watch:
          'The old leader stores A’s write and a new leader commits B’s, so their logs differ.',
        // The election may need a second term.
        takes: ms(700),
      },
      {
        title: 'heal the partition',
        lines: ['heal'],
        watch: 'The new leader overwrites the entries that the old leader could not commit.',
        takes: ms(200),
      },
    ],
  },
  {
    title: 'Make a server disruptive',
    steps: [
      { ...ISOLATE, watch: 'The isolated follower raises its term at each timeout.' },
      { ...REJOIN, watch: 'The follower’s newer term deposes a leader that was working.' },
    ],
  },
  {
    title: 'Prevent disruption with PreVote',
    parameters: { prevote: 1 },
    steps: [
      { ...ISOLATE, watch: 'The isolated follower gets no pre-votes, so it keeps its term.' },
      { ...REJOIN, watch: 'The follower returns, and the leader stays.' },
    ],
  },
  {
    title: 'Catch up from a snapshot',
    parameters: { snapshots: 1 },
    steps: [
      {
        lines: ['crash follower', 'A write 1', 'A write 2', 'A write 3'],
        watch: 'The others compact their logs while a follower is down.',
        takes: ms(450),
      },
      {
        title: 'restart the follower',
        lines: ['restart crashed'],
        watch:
          'The leader no longer has the entries that the follower missed, so it sends a snapshot.',
        takes: ms(150),
      },
    ],
  },
  { title: 'Lose a commit in Figure 8', lesson: 'raft/figure-8', variant: 'paper', steps: [] },
];
