/**
 * Exhaustive check of every interleaving of a variant's minimal model. Sampling seeds shows only
 * that no violation was found. Trying all interleavings shows that none exists.
 *
 * This is also the oracle for the model checker. The state space must have as many paths as there
 * are interleavings, and as many of them must be violated. `scenarios/testing/orders.ts` compares
 * them for every variant with at most 20,000 interleavings.
 */
import { assert } from '../../base/assert.ts';
import type { ClaimInfo } from '../../checkers/claims/claim.ts';
import { memoizeStepper } from '../../kernel/parts/memoized-stepper.ts';
import { standardStepper } from '../../kernel/parts/stepper.ts';
import { enumerateInterleavings } from '../../kernel/schedule/enumerate-interleavings.ts';
import { runCluster } from '../../run/run.ts';
import type { Lesson } from '../../lesson/lesson.ts';
import type { Scenario } from '../../lesson/scenario.ts';
import { getLimits } from '../states/limits.ts';

export interface InterleavingResults {
  readonly orders: number;
  /** True if every interleaving was tried. */
  readonly complete: boolean;
  /** Number of interleavings in which some claim did not hold. */
  readonly wrong: number;
  /** Number of interleavings in which each claim was violated, or had an unknown outcome. */
  readonly violated: { readonly [claim: string]: number };
  readonly unknown: { readonly [claim: string]: number };
}

/**
 * Runs the minimal model in every interleaving of deliveries, think times and faults. No time
 * passes in such a run, so the model declares which timeouts never fire and which fire only when
 * nothing else can happen.
 * @param most maximum number of interleavings; the result is incomplete if there are more
 */
export function checkInterleavings(
  scenario: Scenario,
  variant: string,
  most: number,
): InterleavingResults {
  const model = scenario.minimalModel?.(variant) ?? null;
  assert(
    model !== null && !model.onlyStates,
    'the minimal model must have finitely many interleavings',
  );
  const options = {
    stepper: memoizeStepper(standardStepper()),
    skipFingerprint: true,
    skipPayloadText: true,
    skipsUnreadEvents: scenario.family?.declaresEvents ?? false,
    outcomesOnly: true,
  };
  const violated: Record<string, number> = {};
  const unknown: Record<string, number> = {};
  let wrong = 0;
  const spec = {
    scenario: scenario.lesson.id,
    variant,
    parameters: {},
    seed: 0,
    interventions: [],
  };
  const results = enumerateInterleavings(
    (order) => {
      const { verdicts } = runCluster(model, spec, { ...options, order });
      if (verdicts.some(({ outcome }) => outcome !== 'holds')) wrong++;
      for (const { claim, outcome } of verdicts) {
        violated[claim] = (violated[claim] ?? 0) + (outcome === 'violated' ? 1 : 0);
        unknown[claim] = (unknown[claim] ?? 0) + (outcome === 'unknown' ? 1 : 0);
      }
    },
    { ...getLimits(model), maxRuns: most },
  );
  return { ...results, wrong, violated, unknown };
}

/** True if the variant has a minimal model whose interleavings can all be tried. */
export function canEnumerate(scenario: Scenario, variant: string): boolean {
  const model = scenario.minimalModel?.(variant) ?? null;
  return model !== null && !model.onlyStates;
}

/** True if the variant is expected to satisfy all its safety claims. */
export function isSafe({ claims, variants }: Lesson, variant: string): boolean {
  const expect = variants.find(({ id }) => id === variant)?.expect ?? {};
  const livenessClaims = claims.filter(({ kind }) => kind === 'eventually').map(({ name }) => name);
  return Object.entries(expect).every(
    ([name, { is }]) => is === 'holds' || livenessClaims.includes(name),
  );
}

/**
 * Compares a variant's expectations with all its interleavings. A claim that is expected to hold
 * must hold in all of them, and an expected occasional violation must occur in some. Returns one
 * message per mismatch.
 * @internal
 */
export function findMismatches(
  lesson: Lesson,
  variant: string,
  results: InterleavingResults,
): string[] {
  const { orders, complete } = results;
  const expect = lesson.variants.find(({ id }) => id === variant)?.expect ?? {};
  // Claims that depend on elapsed time are skipped, because no time passes here.
  const needsTime = ({ name, kind }: ClaimInfo) =>
    kind === 'eventually' && !(name in results.violated);
  const checked = lesson.claims.filter((claim) => expect[claim.name] && !needsTime(claim));
  return [
    ...(complete ? [] : [`There are more than ${orders} interleavings.`]),
    ...checked.flatMap(({ name }) => {
      const violated = results.violated[name] ?? -1;
      const isMet = {
        holds: violated === 0,
        breaks: violated === orders,
        sometimes: 0 < violated && violated < orders,
      };
      const is = expect[name]?.is ?? 'holds';
      if (isMet[is] && results.unknown[name] === 0) return [];
      return [`${name} (expected “${is}”) is violated in ${violated} of ${orders} interleavings.`];
    }),
  ];
}
