/** Verdicts and diagnoses describe the edited run that they belong to. */
import { expect, it } from 'vitest';
import { crash, isolate, partition, pause, resume } from '../../sim-core/network/faults.ts';
import { explainEdits } from '../testing/diagnosed-run.ts';
import { drop, faultAt, reboot } from '../testing/run-edited.ts';

it('does not blame the restart of a member that only repeats a job', () => {
  const text = explainEdits(
    'ring/false-suspicion lease 4',
    ...reboot('C', 315, 1563),
    faultAt(3628, isolate('B')),
  );
  expect(text).toContain('B was dropped before job 20 was recorded');
});

it('cites the job that ran twice', () => {
  const text = explainEdits('ring/master-dies on-raft 881008', faultAt(558.514, isolate('B')));
  expect(text).toContain('B was dropped before job 5 was recorded');
});

it('names the member of a duplicated result once', () => {
  const text = explainEdits('ring/jobs at-the-most 955788', {
    ...drop('A', 'Master', 'RESULT', 1),
    do: 'duplicate',
  });
  expect(text).toContain('A’s result for job 12 was recorded twice.');
});

it('does not count on a member that is leaving the ring', () => {
  const wanted = ['A', 'B', 'C'];
  const name = 'ring/stale-ack two-rounds 127';
  const split = faultAt(3069, partition(wanted, ['D', 'Master', 'Record']));
  expect(explainEdits(name, split)).toContain('Progress assumes');
  const crashes = wanted.map((member) => faultAt(3069, crash(member)));
  expect(explainEdits(name, ...crashes)).toContain('The ring wants only A, B and C.');
});

it('blames a partition between a member and Record', () => {
  const text = explainEdits('ring/resize repaired', faultAt(313, partition(['C'], ['Record'])));
  expect(text).toContain('Progress assumes');
});

it('blames a pause in a job that a member runs to catch up', () => {
  const paused = [faultAt(1437.769, pause('B')), faultAt(7509.336, resume('B'))];
  const text = explainEdits(
    'ring/master-dies on-raft 4',
    ...paused,
    ...reboot('R1', 4.362, 143.773),
  );
  expect(text).toContain('B was paused in a job');
});
