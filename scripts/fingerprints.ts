/**
 * Fingerprints computed in Node. The browser tests repeat each run in the page, and check that the
 * fingerprints match. Prints the specs and their fingerprints as JSON.
 *
 *     fingerprints.ts 5    every variant, over five seeds
 *     fingerprints.ts      random specs that a user could create
 */
import { run } from '../sim-core/run/run.ts';
import type { Scenario } from '../sim-core/lesson/scenario.ts';
import type { RunSpec } from '../sim-core/spec/spec.ts';
import { SCENARIOS } from '../scenarios/all.ts';
import { listVariantRuns, type RunFingerprint } from './engines/specs.ts';
import { createPicker } from './soak/pick.ts';
import { randomSpec } from './soak/random-spec.ts';

const RANDOM_RUNS = 50;

const [seeds] = process.argv.slice(2).map(Number);
const runs = seeds === undefined ? runRandomSpecs() : runDefaultSpecs(seeds);
process.stdout.write(JSON.stringify(runs));

function runDefaultSpecs(seeds: number): RunFingerprint[] {
  return SCENARIOS.flatMap((scenario) =>
    listVariantRuns([scenario])
      .flatMap(({ specs }) => specs.slice(0, seeds))
      .map((spec) => runSpec(scenario, spec)),
  );
}

function runRandomSpecs(): RunFingerprint[] {
  return Array.from({ length: RANDOM_RUNS }, (_, n) => {
    const pick = createPicker(2012, String(n));
    const scenario = pick(SCENARIOS);
    return runSpec(scenario, randomSpec(scenario, pick));
  });
}

function runSpec(scenario: Scenario, spec: RunSpec): RunFingerprint {
  const { fingerprint, events } = run(scenario, spec);
  return { spec, fingerprint, events };
}
