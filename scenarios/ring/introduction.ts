/** How the ring works: members run their jobs, and a fourth member joins in three phases. */
import type { Pattern } from '../../sim-core/kernel/events/pattern.ts';
import type { Introduction } from '../../sim-core/lesson/introduction.ts';
import { prose } from '../shared/vocabulary.ts';

export const introduction: Introduction = {
  title: 'The ring',
  scope: 'ring',
  setting: prose`Members A, B and C share numbered jobs. Jobs and members have positions on a
    circle, and a job belongs to the next member along it. The Master keeps the member list, and D
    is joining.`,
  summary: prose`Every job has exactly one owner as long as all members use the same list. The
    Master therefore changes the list in three phases: stop, new list and resume.`,
  run: { scenario: 'ring/resize', variant: 'as-written', seed: 2, parameters: {} },
  picture: { messages: [] },
  story: [
    {
      when: { kind: 'deliver', type: 'RESULT', peer: 'B', data: { job: 3 } },
      text: prose`The list gives job 2 to A, job 1 to C and job 3 to B, so each runs its own job and
        sends the result to the Master.`,
      label: 'Three results',
      messages: [1, 2, 3].map((nth) => ({ kind: 'send', type: 'RESULT', nth })),
    },
    {
      when: { kind: 'send', type: 'SYNC', node: 'Master', data: { phase: 1 } },
      text: 'Phase 1: to add D, the Master tells A, B, C and D to stop.',
      label: 'Stop',
      messages: matchPhase(1, 'node'),
    },
    {
      when: { kind: 'deliver', type: 'SYNC', node: 'Master', data: { phase: 1 }, nth: 4 },
      text: prose`Each member finishes its current job, stops and reports that job’s number, of
        which A’s 7 is the highest.`,
      label: 'All have stopped',
      messages: matchPhase(1, 'peer'),
    },
    {
      when: { kind: 'send', type: 'SYNC', node: 'C', data: { phase: 2 } },
      text: prose`Phase 2: the Master sends the new list, which applies after job 7, and C runs
        job 6, which it still owes, before acknowledging the list.`,
      label: 'C catches up',
      messages: matchPhase(2, 'node'),
    },
    {
      when: { kind: 'send', type: 'SYNC', node: 'Master', data: { phase: 3 } },
      text: prose`Phase 3: A, B, C and D have acknowledged the new list, so the Master tells them to
        resume.`,
      label: 'Resume',
      messages: matchPhase(3, 'node'),
    },
    {
      when: { kind: 'deliver', type: 'RESULT', peer: 'D', data: { job: 9 } },
      text: 'All four members now use the new list, and D runs its first job, job 9.',
      label: 'D’s first result',
    },
  ],
};

/** Matches the four messages of a phase that the Master sends (`node`) or is sent (`peer`). */
function matchPhase(phase: number, master: 'node' | 'peer'): Pattern[] {
  const sync: Pattern = { kind: 'send', type: 'SYNC', [master]: 'Master', data: { phase } };
  return [1, 2, 3, 4].map((nth) => ({ ...sync, nth }));
}
