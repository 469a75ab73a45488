/** Verdicts and diagnoses describe the edited run that they belong to. */
import { expect, it } from 'vitest';
import { heal, isolate } from '../../sim-core/network/faults.ts';
import { runDiagnosed } from '../testing/diagnosed-run.ts';
import { faultAt } from '../testing/run-edited.ts';
import { SCENARIOS } from './scenarios.ts';

function replay(name, ...interventions) {
  const [id, variant, seed] = name.split(' ');
  const spec = { scenario: `raft/${id}`, variant, seed: Number(seed), interventions };
  const { verdicts, diagnoses } = runDiagnosed(SCENARIOS, spec);
  return [...Object.values(verdicts), ...diagnoses].map(({ sentence }) => sentence).join('\n');
}

it('cites no message to a server that has shut down', () => {
  const text = replay(
    'handing-over transfer 630237',
    faultAt(514, isolate('S3')),
    faultAt(1149, heal()),
  );
  expect(text).toContain('S3 sent a message that S2 never handled');
});

it('does not blame the logs if no majority is connected', () => {
  const text = replay('partial-partition steps-down 474999', faultAt(6239, isolate('S2')));
  expect(text).toContain('No leader was elected after the last link broke.');
  expect(text).not.toContain('longer log');
});
