/** Rules that a step ran, and the choice of which one to show first. */
import type { ChartPicture, StepTaken } from '../../../../sim-core/run/charts.ts';
import type { Use } from '../source/find-rule.ts';
import { stateAt } from './chart-words.ts';

/** Lists each microstep's guards, then its transition actions, then its entry actions. */
export function usesIn(
  { root, transitions }: ChartPicture,
  steps: readonly StepTaken[],
): readonly Use[] {
  const small = steps.flatMap(({ microsteps }) => microsteps);
  return small.flatMap(({ transitions: numbers, entered }) => {
    const taken = numbers.flatMap((number) => transitions[number] ?? []);
    const guards = taken.map(({ guard }) => ({ verb: 'when', rule: guard ?? '' }));
    const entries = entered.flatMap((path) => stateAt(root, path)?.entry ?? []);
    const acts = [...taken.flatMap((turn) => turn.actions), ...entries];
    const done = acts.map(({ does, rule }) => ({ verb: does, rule }));
    return [...guards, ...done].filter(({ rule }) => rule !== '');
  });
}

/** Prefers a context update, then any other action, then a guard. */
export function firstToRead(uses: readonly Use[]): Use | null {
  const [changed] = uses.filter(({ verb }) => verb === 'update');
  const [did] = uses.filter(({ verb }) => verb !== 'when');
  return changed ?? did ?? uses[0] ?? null;
}
