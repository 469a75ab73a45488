/**
 * Random interleavings of the hive lessons, ignoring time. A hive is too large to model-check: its
 * nodes check each other forever, and one joining node plus one call give more than 20,000
 * interleavings. The minimal models therefore omit most checks. These tests keep them all and pick
 * each step at random from all enabled events, so any message delay or fault can occur.
 */
import { describe, expect, it } from 'vitest';
import { below } from '../../sim-core/base/integers.ts';
import { keyedLuck } from '../../sim-core/base/luck.ts';
import { isSafe } from '../../sim-core/explore/every-order.ts';
import { isOneOf } from '../../sim-core/kernel/orders.ts';
import { choosing } from '../../sim-core/kernel/orders.ts';
import { standardStepper } from '../../sim-core/kernel/stepper.ts';
import { runBuilt } from '../../sim-core/run/run.ts';
import type { Scenario } from '../../sim-core/run/scenario.ts';
import { scenario as migrationHole } from './migration-hole/scenario.ts';
import { scenario as oneCopy } from './one-copy/scenario.ts';
import { scenario as replicaRead } from './replica-read/scenario.ts';
import { scenario as ringLookup } from './ring-lookup/scenario.ts';
import { scenario as splitRing } from './split-ring/scenario.ts';
import { scenario as unlessOtherwiseNoted } from './unless-otherwise-noted/scenario.ts';

const RUNS = 30;
const CHOICES = 200;

/**
 * These timers fire only when idle. A slow node would be suspected, and only majority writes
 * tolerate that.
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
  const spared = HIVES.flatMap(([{ lesson, build }, patient]) =>
    lesson.variants
      .filter(({ id }) => isSafe(lesson, id))
      .map(({ id }) => [lesson.id, id, build, patient] as const),
  );
  it.each(spared)('%s satisfies its claims: %s', (_, variant, build, patient) => {
    expect(broken(build, variant, patient)).toEqual([]);
  });

  it.each([
    ['join-first', migrationHole, CHECKS, 'acknowledged-update-lost'],
    ['two-copies', oneCopy, CHECKS, 'present-entry-not-found'],
    ['batch', unlessOtherwiseNoted, CHECKS, 'half-done'],
    ['rejoin', splitRing, ['store/timeout'], 'one-successful-put-per-alias'],
  ] as const)('finds the violation in %s', (variant, { build }, patient, harm) => {
    expect(broken(build, variant, patient)).toContain(harm);
  });
});

/** Returns the claims that some run violates. Skips liveness claims, because no run finishes. */
function broken(build: Scenario['build'], variant: string, patient: readonly string[]): string[] {
  const built = build(variant, {});
  const claims = built.claims.filter(({ name, kind }) => {
    return kind !== 'eventually' && !NEEDS_TIME.includes(name);
  });
  const stepper = standardStepper();
  const found = Array.from({ length: RUNS }, (_, seed) => {
    const spec = { scenario: '', variant, parameters: {}, seed, interventions: [] };
    const { verdicts } = runBuilt({ ...built, claims }, spec, {
      stepper,
      order: choosing(byLuck(seed), { disabled: () => false, whenIdle: isOneOf(patient) }),
    });
    return verdicts.filter(({ outcome }) => outcome !== 'holds').map(({ claim }) => claim);
  });
  return [...new Set(found.flat())];
}

function byLuck(seed: number) {
  const luck = keyedLuck(seed);
  let choices = 0;
  return (of: number): number | null => {
    return choices < CHOICES ? below(of, luck.u32('order', '', choices++)) : null;
  };
}
