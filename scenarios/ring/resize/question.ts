/** Question: which members resume if a message to one of them may be lost? */
import type { RunHistory } from '../../../sim-core/lesson/run-history.ts';
import { getField } from '../../../sim-core/lesson/run-history.ts';
import { prose, type Question } from '../../vocabulary.ts';
import { FOUR } from '../four-members.ts';
import { RESIZE_STARTS, RESUMES, isLeftStopped } from '../patterns.ts';

const REPAIRED = 'repaired-lossy';

export const question: Question = {
  // In the variants without message loss, all members resume.
  variants: ['as-written-lossy', 'the-advice-lossy', 'first-only-lossy', REPAIRED],
  stop: RESIZE_STARTS,

  ask: () => ({
    text: prose`All members must stop while D joins, and one of the Master’s messages to A may be
      lost. Who will be working afterwards?`,
    choices: [
      { text: 'all four', because: 'A lost message is resent.' },
      { text: 'all but A', because: 'Only A missed a message.' },
      { text: 'only A', because: 'It was never told to stop.' },
      { text: 'none of them', because: 'Each waits for another.' },
    ],
  }),

  tell(run) {
    const stopped = FOUR.filter((member) => isLeftStopped(run, member));
    const lost = run.last({ kind: 'lose', node: 'A', type: 'SYNC' });
    const right =
      stopped.length === 0 ? 0 : stopped.length === 4 ? 3 : stopped.includes('A') ? 1 : 2;
    return {
      right,
      happened: HAPPENED[right] ?? '',
      because: lost ? explain(run, getField(lost, 'phase'), right) : 'No message was lost.',
      decides: lost ?? run.first({ kind: 'deliver', node: 'A', type: 'SYNC', data: { phase: 3 } }),
      label: lost ? `SYNC ${getField(lost, 'phase')} is lost` : 'A is told to resume',
      shows: right === 0 ? run.last(RESUMES) : null,
    };
  },

  often: (variant) =>
    variant === REPAIRED
      ? null
      : {
          ask: 'In how many of 100 runs does a member stay stopped forever?',
          counts: [1, 2, 3],
          yes: 'left a member stopped',
          no: 'all four resumed',
        },
};

const HAPPENED = [
  'All four resumed.',
  'B, C and D resumed, and A stays stopped forever.',
  'Only A works, and the others stay stopped forever.',
  'All four stay stopped forever.',
];

const LOST: Readonly<Record<string, string>> = {
  '1': 'SYNC 1, “stop”',
  '2': 'SYNC 2, the new list',
  '3': 'SYNC 3, “resume”',
};

function explain({ variant }: RunHistory, phase: string, right: number): string {
  const missed = `A did not get ${LOST[phase] ?? ''}.`;
  if (variant === REPAIRED) return `${missed} So the Master resent it.`;
  if (right === 0) return `${missed} A was told to resume anyway, and uses the old list.`;
  if (right === 1) return `${missed} The Master does not resend it.`;
  return `${missed} The Master waits for A’s reply, and the others wait for the Master.`;
}
