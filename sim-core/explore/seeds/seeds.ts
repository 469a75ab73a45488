/**
 * Seed sampling: the outcome of one claim for each seed, with the measure of the lesson's question.
 */
import { ok, type Result } from '../../base/result.ts';
import { poseQuestion } from '../../lesson/question.ts';
import type { Scenario } from '../../lesson/scenario.ts';
import type { SeedRange, SeedSample, SeedSamples } from '../../reports/sample.ts';
import type { RunSpec } from '../../spec/spec.ts';
import { getClaimOutcome, createClaimRunner } from './claim-runner.ts';
import { createSeedPlayer } from './outcome-rates.ts';

/**
 * Returns a function that gives, for a range of seeds, the same outcomes as `run`. The rest of the
 * spec is unchanged. Returns an error if the variant has no such claim.
 */
export function createSeedSampler(
  scenario: Scenario,
  spec: RunSpec,
  claim: string,
): Result<(seeds: SeedRange) => SeedSamples> {
  const runner = createClaimRunner(scenario, spec, claim);
  if (!runner.ok) return runner;
  const { question } = scenario;
  const by = findMeasure(scenario, spec.variant);
  const play = by && createSeedPlayer(scenario, spec);
  const sampleSeed = (seed: number): SeedSample => {
    // A question may read any event or verdict, so it needs the full run.
    const run = play?.(seed);
    if (!run || !question) return { seed, ending: runner.value.run(seed).ending, measure: null };
    const ending = getClaimOutcome(run.verdicts.find((verdict) => verdict.claim === claim));
    return { seed, ending, measure: poseQuestion(question, run)?.answer.measure ?? null };
  };
  return ok(({ first, last }) => {
    const runs = Array.from({ length: last - first + 1 }, (_, index) => sampleSeed(first + index));
    return { by, runs };
  });
}

function findMeasure({ question }: Scenario, variant: string): SeedSamples['by'] {
  if (!question || question.variants?.includes(variant) === false) return null;
  const { often } = question;
  return (typeof often === 'function' ? often(variant) : often)?.by ?? null;
}
