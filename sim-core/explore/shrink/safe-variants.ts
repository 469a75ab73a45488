/**
 * Safe variants: the variants in which the lesson expects a claim to hold. They serve as a control.
 * If the steps also violate the claim in a safe variant, the cause is an unrealistic delay, not the
 * bug.
 */
import { memoizeStepper } from '../../kernel/parts/memoized-stepper.ts';
import { standardStepper } from '../../kernel/parts/stepper.ts';
import { buildCluster, runCluster } from '../../run/run.ts';
import type { Scenario } from '../../lesson/scenario.ts';
import { PROTOCOL_ID } from '../../spec/protocol-link.ts';
import type { RunSpec } from '../../spec/spec.ts';
import { findSteps } from '../../spec/steps.ts';
import { isSafe } from '../exhaustive/check-interleavings.ts';

export interface SafeVariant {
  readonly variant: string;
  /** True if the claim is not violated when this variant follows the spec's steps loosely. */
  readonly passes: (spec: RunSpec) => boolean;
}

/**
 * Returns the other variants in which the claim should hold. Those that should satisfy all their
 * safety claims come first.
 */
export function findSafeVariants(scenario: Scenario, spec: RunSpec, claim: string): SafeVariant[] {
  // Nobody has shown that a user's other variants are safe. They may have the same bug.
  if (scenario.lesson.id === PROTOCOL_ID) return [];
  const others = scenario.lesson.variants.filter(({ id, expect }) => {
    const isAvailable = !findSteps(spec)?.smallest || scenario.minimalModel?.(id);
    return id !== spec.variant && expect[claim]?.is === 'holds' && isAvailable;
  });
  const rank = ({ id }: { readonly id: string }) => (isSafe(scenario.lesson, id) ? 0 : 1);
  return others
    .sort((a, b) => rank(a) - rank(b))
    .flatMap(({ id: variant }) => {
      const fullCluster = buildCluster(scenario, { ...spec, variant });
      const cluster = {
        ...fullCluster,
        claims: fullCluster.claims.filter(({ name }) => name === claim),
      };
      const options = {
        fuzzySteps: true,
        skipFingerprint: true,
        stepper: memoizeStepper(standardStepper()),
      };
      const passes = (steps: RunSpec): boolean => {
        return (
          runCluster(cluster, { ...steps, variant }, options).verdicts[0]?.outcome !== 'violated'
        );
      };
      return cluster.claims.length > 0 ? [{ variant, passes }] : [];
    });
}
