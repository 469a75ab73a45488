/** Things to try on the live ring. */
import { ms } from '../../../sim-core/base/time.ts';
import type { SuggestedStep, Suggestion } from '../../../sim-core/lesson/live.ts';

/** The run pauses while the Master's “catch up” is on its way to B. */
const REACH_PHASE_2: SuggestedStep = {
  lines: ['X batch 6', 'Y add D'],
  watch: 'The Master stops the members to add D, and then tells each to catch up.',
  takes: ms(480),
};

const LOSE_CATCH_UP = { title: 'drop “catch up” to B', lines: ['drop Master B SYNC'] };

export const SUGGESTIONS: readonly Suggestion[] = [
  {
    title: 'Crash a member during a resize',
    steps: [
      {
        lines: ['X batch 12', 'Y add D'],
        watch: 'The Master starts a resize that adds D, and tells the members to stop.',
        takes: ms(420),
      },
      {
        lines: ['crash B'],
        watch: 'The Master drops the silent B. A, C and D finish all 12 jobs, each once.',
        takes: ms(3000),
      },
      {
        lines: ['restart B'],
        watch: 'B has forgotten its list, and rejoins in a new resize.',
        takes: ms(1000),
      },
    ],
  },
  {
    title: 'Crash the Master',
    steps: [
      {
        lines: ['X batch 6', 'Y remove C', 'crash Master'],
        watch: 'Deputy misses the heartbeats, takes over and removes C. A and B run the jobs.',
        takes: ms(2400),
      },
      {
        title: 'restart the Master, and add C',
        lines: ['restart Master', 'Y add C'],
        watch: 'The old Master returns as a standby, and Deputy adds C again.',
        takes: ms(1000),
      },
    ],
  },
  {
    title: 'Drop a member that is alive',
    bugs: ['no-fencing'],
    steps: [
      {
        lines: ['partition A | Record', 'X batch 6'],
        watch: 'A runs a job, but cannot record its result.',
        takes: ms(600),
      },
      {
        title: 'cut A off from the Master',
        lines: ['partition A | Master Deputy'],
        watch: 'The Master drops A. B runs the job again, while A still uses the old list.',
        takes: ms(2000),
      },
      {
        title: 'heal the partition',
        lines: ['heal'],
        watch: 'The record accepts A’s late result, so the job has two results.',
        takes: ms(400),
      },
    ],
  },
  {
    title: 'Lose one message of a resize',
    steps: [
      REACH_PHASE_2,
      {
        ...LOSE_CATCH_UP,
        watch: 'The Master gets no reply from B, and sends “catch up” again. The resize ends.',
        takes: ms(1500),
      },
    ],
  },
  {
    title: 'Lose it, with no resend',
    bugs: ['no-resend'],
    steps: [
      REACH_PHASE_2,
      {
        ...LOSE_CATCH_UP,
        watch: 'B waits for “catch up”, and the Master for B’s reply. The ring stays stopped.',
        takes: ms(1000),
      },
    ],
  },
];
