/** A small case of the liveness search in docs/systems/ring.md. D’s messages arrive at once. */
import { expect, it } from 'vitest';
import { LivenessSearch } from '../../../sim-core/explore/liveness/search.ts';
import { getLivenessModel } from '../../../sim-core/lesson/scenario.ts';
import { ringRecovery } from './ring.ts';

it('the ring finishes its jobs after any crash of A and any loss', () => {
  const model = getLivenessModel(ringRecovery.build('join'));
  if (!model.ok) throw new Error(model.error);
  const eager = [...model.value.eager!, 'Master>D', 'D>Master', 'D>Record', 'Record>D'];
  const search = new LivenessSearch({ ...model.value, eager }, { budgets: { mortal: ['A'] } });
  while (search.advance());
  expect(search.report()).toMatchObject({
    reach: 'all',
    budgets: { crashes: 1, losses: 1 },
    findings: [{ claim: 'the-ring-finishes', outcome: 'no fair cycle', endsUnmet: false }],
  });
});
