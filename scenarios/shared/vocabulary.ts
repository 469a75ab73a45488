/** Helpers for writing lessons. */
import { ratio, type Range } from '../../sim-core/base/random/integers.ts';
import type { NodeId } from '../../sim-core/base/names.ts';
import type { Claim } from '../../sim-core/checkers/claims/claim.ts';
import { assert } from '../../sim-core/base/assert.ts';
import type { Expectation, Lesson } from '../../sim-core/lesson/lesson.ts';
import { ms } from '../../sim-core/base/time.ts';
import type { Network } from '../../sim-core/network/rules.ts';
import type { Cluster, MinimalModel } from '../../sim-core/lesson/scenario.ts';

export type { Beat, Lesson, Variant } from '../../sim-core/lesson/lesson.ts';
export type {
  Answer,
  QuestionPrompt,
  RateQuestion,
  Question,
} from '../../sim-core/lesson/question.ts';

/** The claim is never violated. */
export const holds: Expectation = { is: 'holds' };

/** Some run can violate the claim, but no seed needs to. */
export const TOO_RARE_FOR_SEEDS: Expectation = { is: 'sometimes', isOptional: true };

/** The claim is violated in every run, because the scenario is scripted that way. */
export const breaks: Expectation = { is: 'breaks' };

/** The claim is violated in about this percentage of runs. */
export function sometimes(percent: number): Expectation {
  return { is: 'sometimes', share: ratio(percent, 100) };
}

/** Marks behaviour that is correct in this variant: an observation, which fails no command. */
export function observed(expected: Expectation): Expectation {
  return expected.is === 'holds' ? expected : { ...expected, isObservation: true };
}

/** A time range, given in milliseconds. */
export function within(low: number, high: number): Range {
  return { low: ms(low), high: ms(high) };
}

/** Ordered, lossless connections with a latency of 1 to 10 ms. */
export const reliableNetwork: Network = {
  links: 'ordered',
  rules: [{ type: 'latency', latency: { shape: 'uniform', low: ms(1), high: ms(10) } }],
};

/** Selects the claims that a variant checks, in the lesson's order. Throws if one is missing. */
export function selectClaims(lesson: Lesson, variant: string, claims: readonly Claim[]): Claim[] {
  const chosen = lesson.variants.find(({ id }) => id === variant);
  assert(chosen !== undefined, `${lesson.id} has a variant ${variant}`);
  const expected = lesson.claims.filter(({ name }) => chosen.expect[name]);
  assert(
    expected.length === Object.keys(chosen.expect).length,
    `${variant} expects only known claims`,
  );
  return expected.map(({ name }) => {
    const claim = claims.find((one) => one.name === name);
    assert(claim !== undefined, `${lesson.id} implements the claim ${name}`);
    return claim;
  });
}

/** Returns a variant's row in a table of options. Throws if there is none. */
export function lookUp<Options>(
  table: Readonly<Record<string, Options | undefined>>,
  variant: string,
): Options {
  const options = table[variant];
  assert(options !== undefined, `the scenario has options for the variant ${variant}`);
  return options;
}

/** An edit that drops the first message of a type on a link. */
export function drop(from: NodeId, to: NodeId, type: string) {
  return { do: 'drop', from, to, type, n: 0, copy: 0 } as const;
}

/**
 * Template tag for a paragraph that spans several lines. Collapses white space to single spaces.
 */
export function prose(strings: TemplateStringsArray, ...names: readonly string[]): string {
  return String.raw({ raw: strings }, ...names)
    .replace(/\s+/g, ' ')
    .trim();
}

/** Returns the safety claims. Liveness needs more steps than a minimal model's budgets allow. */
export function getSafetyClaims(claims: readonly Claim[], ...but: readonly string[]): Claim[] {
  return claims.filter(({ kind, name }) => kind !== 'eventually' && !but.includes(name));
}

type ModelOptions = Partial<Omit<MinimalModel, 'claims'>> & {
  /** Claims to omit from the model. */
  readonly but?: readonly string[];
};

/** Builds a minimal model with few enough states to check, but too many interleavings to run. */
export function minimalModel(
  cluster: Cluster,
  { but = [], ...limits }: ModelOptions = {},
): MinimalModel {
  return {
    ...cluster,
    claims: getSafetyClaims(cluster.claims, ...but),
    onlyStates: true,
    disabled: [],
    ...limits,
  };
}
