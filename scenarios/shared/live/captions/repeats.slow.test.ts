/** Every claim that can fail during a live run can also report a later violation. */
import { expect, test } from 'vitest';
import type { Claim } from '../../../../sim-core/checkers/claims/claim.ts';
import { canFailEarly } from '../../../../sim-core/run/pending.ts';
import { buildCluster, runCluster } from '../../../../sim-core/run/run.ts';
import { SCENARIOS } from '../../../all.ts';

/** Each of these is violated by a condition that lasts, or by the start of the run. */
const LASTING = [
  'every-message-fails',
  'nothing-commits-meanwhile',
  'same-log-other-state',
  'starts-with-fewer',
  'waits-for-its-turn',
];

test('a violated claim reports to its listener, unless its condition lasts', () => {
  const silent = new Set<string>();
  for (const scenario of SCENARIOS) {
    const { id, seed, variants } = scenario.lesson;
    for (const { id: variant, expect: expected } of variants) {
      if (Object.values(expected).every(({ is }) => is === 'holds')) continue;
      const spec = { scenario: id, variant, seed, parameters: {}, interventions: [] };
      const cluster = buildCluster(scenario, spec);
      const reported = new Set<string>();
      const listen = (claim: Claim): Claim => ({
        ...claim,
        monitor: () => claim.monitor(() => reported.add(claim.name)),
      });
      // A live run finds the later violations of a history model by itself.
      const claims = cluster.claims.filter((one) => canFailEarly(one) && !one.historyModel);
      if (claims.length === 0) continue;
      const listened = { ...cluster, claims: claims.map(listen) };
      for (const { claim, outcome } of runCluster(listened, spec, { skipFingerprint: true })
        .verdicts)
        if (outcome === 'violated' && !reported.has(claim)) silent.add(claim);
    }
  }
  expect([...silent].sort()).toEqual(LASTING);
}, 120_000);
