/** Every model is a scenario that runs from a spec, and is in no list of lessons. */
import { describe, expect, it } from 'vitest';
import { prepareRun } from '../../sim-core/run/prepare.ts';
import { runCluster, type RunResult } from '../../sim-core/run/run.ts';
import type { PartialSpec } from '../../sim-core/spec/schema.ts';
import { CATALOGUE } from '../catalogue.ts';
import { loadScenariosFor } from '../load.ts';
import { MODELS } from './all.ts';
import { SCENARIOS } from './scenarios.ts';

it('loads the models for a model’s id, and does not count them as lessons', async () => {
  const loaded = await loadScenariosFor('models/two-phase');
  expect(loaded.map(({ lesson }) => lesson.id)).toEqual(MODELS.map(({ id }) => id));
  expect(CATALOGUE.filter(({ id }) => id.startsWith('models/'))).toEqual([]);
});

// The sampled models have long runs, so the slow tier runs them.
describe.each(MODELS.filter(({ isSampled }) => !isSampled))('$id', ({ id, variants }) => {
  it.each(variants)('runs $id to its end with the default seed', (variant) => {
    const { verdicts } = runModel({ scenario: id, variant: variant.id });
    const violated = verdicts.filter(({ outcome }) => outcome === 'violated');
    const claims = violated.map(({ claim }) => claim);
    expect(claims).not.toContain('run-is-bounded');
    if (variant.violates === undefined) expect(claims).toEqual([]);
    else if (variant.percent !== undefined) expect(claims).toContain(variant.violates);
  });
});

it('takes the number of nodes from the parameter “size”', () => {
  const { trace } = runModel({ scenario: 'models/two-phase', parameters: { size: 5 } });
  expect(trace?.nodes.map(({ name }) => name)).toEqual(['TM', 'r1', 'r2', 'r3', 'r4', 'r5']);
});

it.each([
  ['models/two-phase', 13, 'should be a whole number from 1 to 12, not 13'],
  ['models/mc-paxos', 2, 'has no parameter “size”'],
])('rejects %s with size %d', (scenario, size, error) => {
  expect(prepareRun(SCENARIOS, { scenario, parameters: { size }, interventions: [] })).toEqual({
    ok: false,
    error: expect.stringContaining(error),
  });
});

it('borrows display names only from a family that the model belongs to', () => {
  const getFamily = (id: string) => SCENARIOS.find(({ lesson }) => lesson.id === id)?.family;
  expect(getFamily('models/election')?.guide.words?.says).toHaveProperty('RequestVoteReply');
  expect(getFamily('models/two-phase')).toMatchObject({ guide: {}, protocols: [] });
  expect(getFamily('models/raft-jobs')?.protocols).toContain('raft/protocol');
  expect(getFamily('models/abd')?.protocols).toEqual([]);
});

function runModel(spec: Partial<PartialSpec> & { readonly scenario: string }): RunResult {
  const prepared = prepareRun(SCENARIOS, { parameters: {}, interventions: [], ...spec });
  if (!prepared.ok) throw new Error(prepared.error);
  return runCluster(prepared.value.cluster, prepared.value.spec, { record: true });
}
