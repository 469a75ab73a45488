/** Verdicts and diagnoses describe the edited run that they belong to. */
import { expect, it } from 'vitest';
import { isolate } from '../../sim-core/network/faults.ts';
import { runDiagnosed } from '../testing/diagnosed-run.ts';
import { drop, faultAt, reboot } from '../testing/run-edited.ts';
import { SCENARIOS } from './scenarios.ts';

function replay(name, ...interventions) {
  const [id, variant, seed] = name.split(' ');
  const spec = { scenario: `ring/${id}`, variant, seed: Number(seed), interventions };
  const { verdicts, diagnoses } = runDiagnosed(SCENARIOS, spec);
  return [...Object.values(verdicts), ...diagnoses].map(({ sentence }) => sentence).join('\n');
}

it('does not blame the restart of a member that only repeats a job', () => {
  const text = replay(
    'false-suspicion lease 4',
    ...reboot('C', 315, 1563),
    faultAt(3628, isolate('B')),
  );
  expect(text).toContain('B was dropped before job 20 was recorded');
});

it('cites the job that ran twice', () => {
  const text = replay('master-dies on-raft 881008', faultAt(558.514, isolate('B')));
  expect(text).toContain('B was dropped before job 5 was recorded');
});

it('names the member of a duplicated result once', () => {
  const text = replay('jobs at-the-most 955788', {
    ...drop('A', 'Master', 'RESULT', 1),
    do: 'duplicate',
  });
  expect(text).toContain('A’s result for job 12 was recorded twice.');
});
