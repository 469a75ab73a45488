/**
 * Fingerprints of random specs that a user could create, computed in Node and printed as JSON. The
 * browser tests repeat each run in the page.
 */
import { run } from '../sim-core/run/run.ts';
import { SCENARIOS } from '../scenarios/all.ts';
import type { RunFingerprint } from '../scenarios/testing/stored/variant-runs.ts';
import { createPicker } from '../scenarios/testing/random/pick.ts';
import { randomSpec } from '../scenarios/testing/random/random-spec.ts';

const RANDOM_RUNS = 50;

const runs = Array.from({ length: RANDOM_RUNS }, (_, n): RunFingerprint => {
  const pick = createPicker(2012, String(n));
  const scenario = pick(SCENARIOS);
  const spec = randomSpec(scenario, pick);
  const { fingerprint, events } = run(scenario, spec);
  return { spec, fingerprint, events };
});
process.stdout.write(JSON.stringify(runs));
