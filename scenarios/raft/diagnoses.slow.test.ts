/** Verdicts and diagnoses describe the edited run that they belong to. */
import { expect, it } from 'vitest';
import { heal, isolate } from '../../sim-core/network/faults.ts';
import { explainEdits } from '../testing/diagnosed-run.ts';
import { faultAt } from '../testing/run-edited.ts';

it('cites no message to a server that has shut down', () => {
  const text = explainEdits(
    'raft/handing-over transfer 630237',
    faultAt(514, isolate('S3')),
    faultAt(1149, heal()),
  );
  expect(text).toContain('S3 sent a message that S2 never handled');
});

it('does not blame the logs if no majority is connected', () => {
  const text = explainEdits(
    'raft/partial-partition steps-down 474999',
    faultAt(6239, isolate('S2')),
  );
  expect(text).toContain('No leader was elected after the last link broke.');
  expect(text).not.toContain('longer log');
});

it('expects no reply from the other side of the partition', () => {
  const edit = { do: 'loseReplies', from: 24_709, until: 224_709, to: 'S1' };
  const text = explainEdits('raft/leader-in-the-minority pre-vote 1', edit);
  expect(text).toContain('A asked S3, on the other side of the partition.');
});

it('expects no lasting leader if the run ends just after a link breaks', () => {
  const text = explainEdits('raft/partial-partition steps-down 4', faultAt(10_990, isolate('S4')));
  expect(text).toContain('The run ended before the leader could last or fail.');
});
