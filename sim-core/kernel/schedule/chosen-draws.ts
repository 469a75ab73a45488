/** Chosen draws: the results of the RNG that a `draws` intervention replaces. */
import type { Choices } from '../../base/random/choices.ts';
import type { Intervention } from './interventions.ts';

export function replaceDraws(choices: Choices, interventions: readonly Intervention[]): Choices {
  const chosen = readDraws(interventions);
  if (chosen.size === 0) return choices;
  return {
    u32: (domain, key, n) => chosen.get(nameDraw(domain, key, n)) ?? choices.u32(domain, key, n),
  };
}

/** Returns the chosen values, by the names of their draws. */
export function readDraws(interventions: readonly Intervention[]): Map<string, number> {
  const draws = interventions.flatMap((one) => (one.do === 'draws' ? one.draws : []));
  return new Map(draws.map(([domain, key, n, value]) => [nameDraw(domain, key, n), value]));
}

export function nameDraw(domain: string, key: string, counter: number): string {
  return `${domain}:${counter}:${key}`;
}
