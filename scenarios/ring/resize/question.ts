/** A message to one member may be lost: who goes on after the resize? */
import type { Played } from '../../../sim-core/run/played.ts';
import { saidIn } from '../../../sim-core/run/played.ts';
import { prose, type Question } from '../../vocabulary.ts';
import { FOUR } from '../four-members.ts';
import { BEGINS, GOES_ON, standsStill } from '../moments.ts';

const REPAIRED = 'repaired-lossy';

export const question: Question = {
  // Where no message is lost, all go on.
  variants: ['as-written-lossy', 'the-advice-lossy', 'first-only-lossy', REPAIRED],
  stop: BEGINS,

  ask: () => ({
    text: prose`All members must stop while D joins, and one of the Master’s messages to A may
      be lost. Who will go on?`,
    choices: [
      { text: 'all four', because: 'A message that is lost is sent again.' },
      { text: 'all but A', because: 'Only A has missed something.' },
      { text: 'only A', because: 'It never heard that it should stop.' },
      { text: 'none of them', because: 'Each waits for another one.' },
    ],
  }),

  tell(run) {
    const standing = FOUR.filter((member) => standsStill(run, member));
    const lost = run.last({ kind: 'lose', node: 'A', type: 'SYNC' });
    const right =
      standing.length === 0 ? 0 : standing.length === 4 ? 3 : standing.includes('A') ? 1 : 2;
    return {
      right,
      happened: HAPPENED[right] ?? '',
      because: lost ? becauseOf(run, saidIn(lost, 'phase'), right) : 'No message was lost.',
      decides: lost ?? run.first({ kind: 'deliver', node: 'A', type: 'SYNC', data: { phase: 3 } }),
      label: lost ? `SYNC ${saidIn(lost, 'phase')} is lost` : 'A is told to go on',
      shows: right === 0 ? run.last(GOES_ON) : null,
    };
  },

  often: (variant) =>
    variant === REPAIRED
      ? null
      : {
          ask: 'In how many of 100 runs does a member stand still for ever?',
          counts: [1, 2, 3],
          yes: 'left a member standing still',
          no: 'all four went on',
        },
};

const HAPPENED = [
  'All four went on.',
  'B, C and D went on, and A stands still for ever.',
  'Only A works, and the others stand still for ever.',
  'All four stand still for ever.',
];

const LOST: Readonly<Record<string, string>> = {
  '1': 'SYNC 1, “stop”',
  '2': 'SYNC 2, the new list',
  '3': 'SYNC 3, “go on”',
};

function becauseOf({ variant }: Played, phase: string, right: number): string {
  const missed = `A did not get ${LOST[phase] ?? ''}.`;
  if (variant === REPAIRED) return `${missed} So the Master sent it again.`;
  if (right === 0) return `${missed} It was told to go on all the same, and works by the old list.`;
  if (right === 1) return `${missed} The Master does not send it a second time.`;
  return `${missed} The Master waits for A’s answer, and the others wait for the Master.`;
}
