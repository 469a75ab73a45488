/**
 * Random interleavings of the hive lessons, ignoring time. A hive is too large to model-check: its
 * nodes check each other forever, and one joining node plus one call give more than 20,000
 * interleavings. The minimal models therefore omit most checks. These tests keep them all and pick
 * each step at random from all enabled events, so any message delay or fault can occur.
 */
import { describe, expect, it } from 'vitest';
import { uniformBelow } from '../../sim-core/base/random/integers.ts';
import { keyedRng } from '../../sim-core/base/random/rng.ts';
import { isSafe } from '../../sim-core/explore/exhaustive/check-interleavings.ts';
import { matchTimers } from '../../sim-core/kernel/schedule/match-names.ts';
import { createScheduler } from '../../sim-core/kernel/schedule/enumerate-interleavings.ts';
import { standardStepper } from '../../sim-core/kernel/parts/stepper.ts';
import { runCluster } from '../../sim-core/run/run.ts';
import type { Scenario } from '../../sim-core/lesson/scenario.ts';
import { scenario as migrationHole } from './lessons/migration-hole/scenario.ts';
import { scenario as oneCopy } from './lessons/one-copy/scenario.ts';
import { scenario as replicaRead } from './lessons/replica-read/scenario.ts';
import { scenario as ringLookup } from './lessons/ring-lookup/scenario.ts';
import { scenario as splitRing } from './lessons/split-ring/scenario.ts';
import { scenario as unlessOtherwiseNoted } from './lessons/unless-otherwise-noted/scenario.ts';

const RUNS = 30;
const CHOICES = 200;

/**
 * These timers fire only when nothing else can happen. Otherwise a slow node would be suspected of
 * having crashed, which only majority writes tolerate.
 */
const CHECKS = ['ring/check', 'ring/search', 'store/timeout'];

const HIVES: readonly (readonly [Scenario, patient: readonly string[]])[] = [
  [ringLookup, CHECKS],
  [migrationHole, CHECKS],
  [oneCopy, CHECKS],
  [replicaRead, CHECKS],
  [unlessOtherwiseNoted, CHECKS],
  [splitRing, ['store/timeout']],
];

/** Claims that rely on a client's backoff giving the ring time to stabilise. */
const NEEDS_TIME = ['three-strikes'];

describe(`over ${RUNS} runs without a clock`, () => {
  const safeVariants = HIVES.flatMap(([{ lesson, build }, whenIdle]) =>
    lesson.variants
      .filter(({ id }) => isSafe(lesson, id))
      .map(({ id }) => [lesson.id, id, build, whenIdle] as const),
  );
  it.each(safeVariants)('%s satisfies its claims: %s', (_, variant, build, whenIdle) => {
    expect(findViolations(build, variant, whenIdle)).toEqual([]);
  });

  it.each([
    ['join-first', migrationHole, CHECKS, 'acknowledged-update-lost'],
    ['two-copies', oneCopy, CHECKS, 'present-entry-not-found'],
    ['batch', unlessOtherwiseNoted, CHECKS, 'half-done'],
    ['rejoin', splitRing, ['store/timeout'], 'one-successful-put-per-alias'],
  ] as const)('finds the violation in %s', (variant, { build }, whenIdle, claim) => {
    expect(findViolations(build, variant, whenIdle)).toContain(claim);
  });
});

/** Returns the claims that some run violates. Skips liveness claims, because no run finishes. */
function findViolations(
  build: Scenario['build'],
  variant: string,
  whenIdle: readonly string[],
): string[] {
  const cluster = build(variant, {});
  const claims = cluster.claims.filter(({ name, kind }) => {
    return kind !== 'eventually' && !NEEDS_TIME.includes(name);
  });
  const stepper = standardStepper();
  const found = Array.from({ length: RUNS }, (_, seed) => {
    const spec = { scenario: '', variant, parameters: {}, seed, interventions: [] };
    const { verdicts } = runCluster({ ...cluster, claims }, spec, {
      stepper,
      order: createScheduler(randomChooser(seed), {
        disabled: () => false,
        whenIdle: matchTimers(whenIdle),
      }),
    });
    return verdicts.filter(({ outcome }) => outcome !== 'holds').map(({ claim }) => claim);
  });
  return [...new Set(found.flat())];
}

function randomChooser(seed: number) {
  const rng = keyedRng(seed);
  let choices = 0;
  return (of: number): number | null => {
    return choices < CHOICES ? uniformBelow(of, rng.u32('order', '', choices++)) : null;
  };
}
