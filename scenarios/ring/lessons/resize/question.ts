/** Question: which members resume if a message to one of them may be lost? */
import type { RunHistory } from '../../../../sim-core/lesson/run-history.ts';
import { getField } from '../../../../sim-core/lesson/run-history.ts';
import { prose, type Question } from '../../../shared/vocabulary.ts';
import { FOUR } from '../four-members.ts';
import { RESIZE_STARTS, RESUMES, isLeftStopped } from '../patterns.ts';
import sampled from './outcomes.json' with { type: 'json' };

const REPAIRED = 'repaired-lossy';

export const question: Question = {
  // In the variants without message loss, all members resume.
  variants: ['as-written-lossy', 'the-advice-lossy', 'first-only-lossy', REPAIRED],
  stop: RESIZE_STARTS,

  ask: () => ({
    text: prose`The resize begins. Any of the Master’s three messages to A may be lost, or all may
      arrive.`,
    choices: [
      { text: 'All four members end up working', because: 'The protocol runs to its end.' },
      { text: 'B, C and D resume, but A stays stopped', because: 'Only A misses a message.' },
      {
        text: 'A keeps working, but the others stay stopped',
        because: 'A does not hear of the resize.',
      },
      {
        text: 'All four members stay stopped',
        because: 'Everyone waits for the Master, which waits for A.',
        whyNot: prose`Once A has stopped, the Master waits for no further reply, and resumes the
          others.`,
      },
    ],
  }),
  sampled,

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
      label: lost ? `${LOST[getField(lost, 'phase')] ?? ''} is lost` : 'A is told to resume',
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
  'The resize finished, and every member is working.',
  'B, C and D resumed, and A stays stopped forever.',
  'A kept working, and the others stay stopped forever.',
  'No member ever works again.',
];

const LOST: Readonly<Record<string, string>> = {
  '1': '“stop”',
  '2': 'the new list',
  '3': '“resume”',
};

function explain({ variant }: RunHistory, phase: string, right: number): string {
  const missed = `A did not get ${LOST[phase] ?? ''}.`;
  if (variant === REPAIRED) return `${missed} So the Master resent it.`;
  if (right === 0) return `${missed} A was told to resume anyway, and uses the old list.`;
  if (right === 1) return `${missed} The Master does not resend it.`;
  return `${missed} The Master waits for A’s reply, and the others wait for the Master.`;
}
