/**
 * Safe variants: the variants in which the lesson expects a claim to hold. They serve as a control.
 * Steps that also violate the claim there rely on delays that the lesson's network never has, and
 * not on the bug in the variant being shrunk.
 */
import { remembered } from '../../kernel/remembered.ts';
import { standardStepper } from '../../kernel/stepper.ts';
import { builtOf, runBuilt } from '../../run/run.ts';
import type { Scenario } from '../../run/scenario.ts';
import type { RunSpec } from '../../run/spec.ts';
import { stepsOf } from '../../run/steps.ts';
import { isSafe } from '../every-order.ts';

export interface Spared {
  readonly variant: string;
  /** True if the claim is not violated when this variant follows the spec's steps loosely. */
  readonly passes: (spec: RunSpec) => boolean;
}

/** Variants that are expected to satisfy all their safety claims come first. */
export function sparedVariants(scenario: Scenario, spec: RunSpec, claim: string): Spared[] {
  const others = scenario.lesson.variants.filter(({ id, expect }) => {
    const isThere = !stepsOf(spec)?.smallest || scenario.smallest?.(id);
    return id !== spec.variant && expect[claim]?.is === 'holds' && isThere;
  });
  const rank = ({ id }: { readonly id: string }) => (isSafe(scenario.lesson, id) ? 0 : 1);
  return others
    .sort((a, b) => rank(a) - rank(b))
    .flatMap(({ id: variant }) => {
      const all = builtOf(scenario, { ...spec, variant });
      const built = { ...all, claims: all.claims.filter(({ name }) => name === claim) };
      const how = {
        fuzzySteps: true,
        skipFingerprint: true,
        stepper: remembered(standardStepper()),
      };
      const spares = (steps: RunSpec): boolean => {
        return runBuilt(built, { ...steps, variant }, how).verdicts[0]?.outcome !== 'violated';
      };
      return built.claims.length > 0 ? [{ variant, passes: spares }] : [];
    });
}
