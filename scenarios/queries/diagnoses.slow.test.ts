/** Verdicts and diagnoses describe the edited run that they belong to. */
import { expect, it } from 'vitest';
import { heal, isolate } from '../../sim-core/network/faults.ts';
import { explainEdits } from '../testing/diagnosed-run.ts';
import { drop, faultAt } from '../testing/run-edited.ts';

it('cites the call that the edit broke, and not the one that the lesson cancels', () => {
  const text = explainEdits('queries/cancel-and-rerun numbered 1', {
    ...drop('B', 'Redis', 'EVAL'),
    n: 1,
  });
  expect(text).toContain('B’s call to Redis failed');
});

it('explains a reply that a full link discards', () => {
  const rules = [{ type: 'capacity', messages: 2, whenFull: 'drop newest' }];
  const text = explainEdits(
    'queries/run-it-again state-machine 333031',
    faultAt(4593, isolate('A')),
    faultAt(6161, { type: 'weather', rules }),
    faultAt(9387, heal()),
  );
  expect(text).toContain('a message to A was discarded');
});
