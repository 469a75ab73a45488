/** Search for a seed that shows a lesson's bug, outward from a link's seed. */
import { MAX_SEED } from '../../base/random/rng.ts';
import type { Lesson, Variant } from '../../lesson/lesson.ts';
import { createSeedRunner, type RunResult } from '../run.ts';
import type { Scenario } from '../../lesson/scenario.ts';
import type { RunSpec } from '../../spec/spec.ts';

/** The search is limited by distance and event count, so every machine gets the same result. */
const MAX_DISTANCE = 500;
const MAX_EVENTS = 1_000_000;

/** A claim that a variant is expected to violate. */
export interface Bug {
  readonly variant: Variant;
  readonly claim: string;
}

/**
 * Finds the bug of a variant, or of the lesson's first buggy variant if this one is a fix.
 * @param preferred the claim to take if the variant is expected to violate several
 */
export function findBug(lesson: Lesson, variantId: string, preferred?: string): Bug | null {
  const requestedVariants = lesson.variants.filter(({ id }) => id === variantId);
  for (const variant of [...requestedVariants, ...lesson.variants]) {
    const claims = lesson.claims.filter(({ name, kind }) => {
      return kind !== 'eventually' && (variant.expect[name]?.is ?? 'holds') !== 'holds';
    });
    const claim = claims.find(({ name }) => name === preferred) ?? claims[0];
    if (claim) return { variant, claim: claim.name };
  }
  return null;
}

export function violates({ verdicts }: RunResult, claim: string): boolean {
  return verdicts.some((one) => one.claim === claim && one.outcome === 'violated');
}

/**
 * Returns the nearest seed that violates the claim. The higher seed wins a tie. Yields after each
 * run.
 */
export function* findNearestSeed(
  scenario: Scenario,
  spec: RunSpec,
  claim: string,
): Generator<void, number | null> {
  const runSeed = createSeedRunner(scenario, spec, { skipFingerprint: true });
  let events = 0;
  for (const seed of seedsAround(spec.seed, MAX_DISTANCE)) {
    const result = runSeed(seed);
    if (violates(result, claim)) return seed;
    events += result.events;
    if (events > MAX_EVENTS) break;
    yield;
  }
  return null;
}

/** Lists the valid seeds by distance: 7, 8, 6, 9, 5 … */
export function seedsAround(seed: number, distance: number): readonly number[] {
  const pairs = Array.from({ length: distance }, (_, index) => [
    seed + index + 1,
    seed - index - 1,
  ]);
  return [seed, ...pairs.flat()].filter((one) => one >= 0 && one <= MAX_SEED);
}
