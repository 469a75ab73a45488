/** The words lessons are written in. */
import { ratio, type Range } from '../sim-core/base/integers.ts';
import type { NodeId } from '../sim-core/base/names.ts';
import type { Claim } from '../sim-core/checkers/claim.ts';
import { assert } from '../sim-core/base/assert.ts';
import type { Expectation, Lesson } from '../sim-core/run/lesson.ts';
import { ms } from '../sim-core/base/time.ts';
import type { Network } from '../sim-core/network/rules.ts';
import type { Built, Smallest } from '../sim-core/run/scenario.ts';

export type { Beat, Lesson, Variant } from '../sim-core/run/lesson.ts';
export type { Answer, Asked, HowOften, Question } from '../sim-core/run/question.ts';

/** Violated in no run. */
export const holds: Expectation = { is: 'holds' };

/** Violated in every run: it is scripted so. */
export const breaks: Expectation = { is: 'breaks' };

/** Violated in about this many runs of a hundred. */
export function sometimes(percent: number): Expectation {
  return { is: 'sometimes', share: ratio(percent, 100) };
}

/** Marks behaviour that is correct in this variant: an observation, which fails no command. */
export function observed(expected: Expectation): Expectation {
  return expected.is === 'holds' ? expected : { ...expected, isObservation: true };
}

/** In milliseconds. */
export function within(low: number, high: number): Range {
  return { low: ms(low), high: ms(high) };
}

/** Connections on which nothing is lost, and messages take 1 to 10 ms. */
export const calmConnections: Network = {
  links: 'ordered',
  rules: [{ type: 'latency', latency: { shape: 'uniform', low: ms(1), high: ms(10) } }],
};

/** The claims that a variant is asked, in the lesson's order. Throws if one is missing. */
export function claimsOf(lesson: Lesson, variant: string, claims: readonly Claim[]): Claim[] {
  const chosen = lesson.variants.find(({ id }) => id === variant);
  assert(chosen !== undefined, `${lesson.id} has a variant ${variant}`);
  const asked = lesson.claims.filter(({ name }) => chosen.expect[name]);
  assert(asked.length === Object.keys(chosen.expect).length, `${variant} asks known claims only`);
  return asked.map(({ name }) => {
    const claim = claims.find((one) => one.name === name);
    assert(claim !== undefined, `${lesson.id} can judge ${name}`);
    return claim;
  });
}

/** A variant's row in a table of options. Throws if it has none. */
export function lookUp<Options>(
  table: Readonly<Record<string, Options | undefined>>,
  variant: string,
): Options {
  const options = table[variant];
  assert(options !== undefined, `the scenario has options for the variant ${variant}`);
  return options;
}

/** Loses the first message of a type on its way: what a viewer can do by hand. */
export function drop(from: NodeId, to: NodeId, type: string) {
  return { do: 'drop', from, to, type, n: 0, copy: 0 } as const;
}

/** A paragraph, written over several lines of a file: one space wherever there is any. */
export function prose(strings: TemplateStringsArray, ...names: readonly string[]): string {
  return String.raw({ raw: strings }, ...names)
    .replace(/\s+/g, ' ')
    .trim();
}

/** Of a smallest configuration: what is hoped for takes more than its budgets, and is not asked. */
export function neversOf(claims: readonly Claim[], ...but: readonly string[]): Claim[] {
  return claims.filter(({ kind, name }) => kind !== 'eventually' && !but.includes(name));
}

type Limits = Partial<Omit<Smallest, 'claims'>> & {
  /** Claims that are not asked there. */
  readonly but?: readonly string[];
};

/** A smallest configuration of which the states can all be tried, and the orders cannot. */
export function inStates(built: Built, { but = [], ...limits }: Limits = {}): Smallest {
  return {
    ...built,
    claims: neversOf(built.claims, ...but),
    onlyStates: true,
    endless: [],
    ...limits,
  };
}
