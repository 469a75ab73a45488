/** Rules that a step ran, and the choice of the rule whose source is shown first. */
import type {
  StateDiagram,
  ExplainedStep,
} from '../../../../sim-core/run/display/inspect-machines.ts';
import type { RuleUse } from '../source/find-rule.ts';
import { findState } from './machine-text.ts';

/** Lists each microstep's guards, then its transition actions, then its entry actions. */
export function listRuleUses(
  { root, transitions }: StateDiagram,
  steps: readonly ExplainedStep[],
): readonly RuleUse[] {
  const microsteps = steps.flatMap(({ microsteps }) => microsteps);
  return microsteps.flatMap(({ transitions: numbers, entered }) => {
    const taken = numbers.flatMap((number) => transitions[number] ?? []);
    const guards = taken.map(({ guard }) => ({ verb: 'when', rule: guard ?? '' }));
    const entries = entered.flatMap((path) => findState(root, path)?.entry ?? []);
    const acts = [...taken.flatMap((turn) => turn.actions), ...entries];
    const done = acts.map(({ does, rule }) => ({ verb: does, rule }));
    return [...guards, ...done].filter(({ rule }) => rule !== '');
  });
}

/** Prefers a context update, then any other action, then a guard. */
export function pickDefaultRule(uses: readonly RuleUse[]): RuleUse | null {
  const [firstUpdate] = uses.filter(({ verb }) => verb === 'update');
  const [firstAction] = uses.filter(({ verb }) => verb !== 'when');
  return firstUpdate ?? firstAction ?? uses[0] ?? null;
}
