/** Every claim that can fail during a live run can also report a later violation. */
import { expect, test } from 'vitest';
import type { Claim } from '../../../../sim-core/checkers/claims/claim.ts';
import type { Scenario } from '../../../../sim-core/lesson/scenario.ts';
import { canFailEarly } from '../../../../sim-core/run/pending.ts';
import { buildCluster, runCluster } from '../../../../sim-core/run/run.ts';
import { SCENARIOS } from '../../../all.ts';

/** The claims that have nothing to tell again, with the reason. */
const TOLD_ONCE = {
  'each-commit-name-answered-once': 'Only the end of a run shows that an answer is missing.',
  'every-message-fails': 'A broken rule stays in the table.',
  'nothing-commits-meanwhile': 'It is about the stall after one crash.',
  'same-log-other-state': 'States that have diverged stay different.',
  'starts-with-fewer': 'It is about the first start.',
  'waits-for-its-turn': 'It is about the first two sends.',
};

const MAX_SEEDS = 10;

test('a violated claim reports to its listener, unless its condition lasts', () => {
  const silent = new Set(SCENARIOS.flatMap(listSilentClaims));
  expect([...silent].sort()).toEqual(Object.keys(TOLD_ONCE));
}, 120_000);

/** Tries variants and seeds until each claim that the lesson expects to fail has failed. */
function listSilentClaims(scenario: Scenario): string[] {
  const { id, seed, variants } = scenario.lesson;
  const violated = new Set<string>();
  const reported = new Set<string>();
  const listen = (claim: Claim): Claim => ({
    ...claim,
    monitor: () => claim.monitor(() => reported.add(claim.name)),
  });
  for (const { id: variant, expect: expected } of variants) {
    const isDue = (name: string) =>
      (expected[name]?.is ?? 'holds') !== 'holds' && !violated.has(name);
    if (!Object.keys(expected).some(isDue)) continue;
    const spec = { scenario: id, variant, parameters: {}, interventions: [] };
    const cluster = buildCluster(scenario, spec);
    // A live run finds the later violations of a history model by itself.
    const early = cluster.claims.filter((one) => canFailEarly(one) && !one.historyModel);
    for (let n = 0; n < MAX_SEEDS && early.some(({ name }) => isDue(name)); n++) {
      const listened = { ...cluster, claims: early.map(listen) };
      const run = runCluster(listened, { ...spec, seed: seed + n }, { skipFingerprint: true });
      for (const { claim, outcome } of run.verdicts)
        if (outcome === 'violated') violated.add(claim);
    }
  }
  return [...violated.difference(reported)];
}
