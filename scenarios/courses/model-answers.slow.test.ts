/** The runs that `docs/guide/semester.md` cites end as it says. */
import { expect, it } from 'vitest';
import { run } from '../../sim-core/run/run.ts';
import type { RunSpec } from '../../sim-core/spec/spec.ts';
import { SCENARIOS } from '../all.ts';

it.each([
  ['store/reply-means-done', 'write-cache', 14, 'sessions-are-kept'],
  ['kvs/stale-follower', 'plain-get', 4, 'read-older-than-acknowledged'],
  ['locks/lease', 'writes-checked', 6, 'update-lost'],
  ['raft/forgotten-vote', 'in-memory', 1, 'two-leaders-in-a-term'],
  ['raft/truncation', 'always', 24, 'committed-entry-lost'],
  ['raft/figure-8', 'paper', 930, 'committed-entry-overwritten'],
])('%s, %s, seed %i violates %s', (scenario, variant, seed, claim) => {
  expect(listViolations({ scenario, variant, seed })).toContain(claim);
});

it('tears the pair of week 3 with one delay', () => {
  const spec = { scenario: 'store/two-entries', variant: 'version-last', seed: 2 };
  const message = { from: 'A', to: 'server', type: 'update', n: 1, copy: 0 };
  const interventions = [{ do: 'delay', by: 100_000, ...message }] as const;
  expect(listViolations(spec)).toEqual([]);
  expect(listViolations({ ...spec, interventions })).toContain('torn-pair-accepted');
});

it('has the threshold of week 5 at five clients', () => {
  const seeds = Array.from({ length: 50 }, (_, index) => index + 1);
  const counts = [4, 5, 6].map((clients) => {
    const spec = { scenario: 'rpc/retry-storm', variant: 'fixed', parameters: { clients } };
    return seeds.filter((seed) => listViolations({ ...spec, seed }).includes('client-gives-up'));
  });
  expect(counts.map(({ length }) => length)).toEqual([0, 41, 50]);
});

function listViolations(
  spec: Pick<RunSpec, 'scenario' | 'variant' | 'seed'> & Partial<RunSpec>,
): readonly string[] {
  const scenario = SCENARIOS.find(({ lesson }) => lesson.id === spec.scenario)!;
  const { verdicts } = run(scenario, { parameters: {}, interventions: [], ...spec });
  return verdicts.filter(({ outcome }) => outcome === 'violated').map(({ claim }) => claim);
}
