/**
 * Fingerprints for the browser tests, which repeat the same runs in the page and compare. Prints
 * the specs and their fingerprints as JSON.
 *
 *     fingerprints.ts 5    every variant, over five seeds
 *     fingerprints.ts      random specs that a user could create
 */
import { run } from '../sim-core/run/run.ts';
import type { Scenario } from '../sim-core/run/scenario.ts';
import type { RunSpec } from '../sim-core/run/spec.ts';
import { SCENARIOS } from '../scenarios/all.ts';
import { catalogueRuns, type Fingerprinted } from './engines/specs.ts';
import { pickWith } from './soak/pick.ts';
import { randomSpec } from './soak/random-spec.ts';

const ODD_ONES = 50;

const [seeds] = process.argv.slice(2).map(Number);
const runs = seeds === undefined ? oddRuns() : plainRuns(seeds);
process.stdout.write(JSON.stringify(runs));

function plainRuns(seeds: number): Fingerprinted[] {
  return SCENARIOS.flatMap((scenario) =>
    catalogueRuns([scenario])
      .flatMap(({ specs }) => specs.slice(0, seeds))
      .map((spec) => made(scenario, spec)),
  );
}

function oddRuns(): Fingerprinted[] {
  return Array.from({ length: ODD_ONES }, (_, n) => {
    const pick = pickWith(2012, String(n));
    const scenario = pick(SCENARIOS);
    return made(scenario, randomSpec(scenario, pick));
  });
}

function made(scenario: Scenario, spec: RunSpec): Fingerprinted {
  const { fingerprint, events } = run(scenario, spec);
  return { spec, fingerprint, events };
}
