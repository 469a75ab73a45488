/** Confirmation of a counterexample in a real run, and its relation to the model's limits. */
import { formatTimes } from '../../base/text/format.ts';
import { matchNames } from '../../kernel/schedule/match-names.ts';
import type { ScheduledChoice } from '../../kernel/schedule/scheduler.ts';
import { isMessage, type Budgets, type FaultBudget } from '../../lesson/budgets.ts';
import type { MinimalModel } from '../../lesson/scenario.ts';
import { runCluster } from '../../run/run.ts';
import { withSteps } from '../../spec/steps.ts';
import { replayPath } from '../states/replay-path.ts';
import { needsScriptLimit } from '../states/script-limit.ts';
import { checkReadings } from '../timed/readings.ts';
import { getAllowance, isFaultBudget } from './move-traits.ts';
import type { PathMove, SwarmContext } from './path.ts';
import { describeDisabledMessages } from '../../lesson/words/describe-budgets.ts';

/** Returns the steps of these moves, or null if the claim has no violation or error in time. */
export function confirmViolation(
  { config, seed, stepper, spaces }: SwarmContext,
  claim: string,
  moves: readonly PathMove[],
): readonly ScheduledChoice[] | null {
  const path = moves.map(({ move }) => move);
  const { steps } = replayPath(config, path, { seed, stepper });
  const spec = { scenario: '', variant: '', parameters: {}, seed, interventions: [] };
  const cluster = { ...config, claims: config.claims.filter(({ name }) => name === claim) };
  const run = runCluster(cluster, withSteps(spec, steps), { skipFingerprint: true });
  const hasAllSteps = run.notApplied.every((one) => one.do !== 'steps');
  const { outcome, code } = run.verdicts[0] ?? {};
  if (!hasAllSteps || (outcome !== 'violated' && code !== 'claim-error')) return null;
  return spaces.hasFullScript && needsScriptLimit(config, seed, { steps }) ? null : steps;
}

/** Like `confirmViolation`, but also null if the violation needs an impossible clock reading. */
export function confirmReadings(
  context: SwarmContext,
  name: string,
  moves: readonly PathMove[],
): readonly ScheduledChoice[] | null {
  const { config, seed } = context;
  const steps = confirmViolation(context, name, moves);
  const claim = config.claims.find((one) => one.name === name);
  return steps && claim && checkReadings(config, claim, seed, { steps }) ? steps : null;
}

const FAULT_NOUNS: Readonly<Record<FaultBudget, readonly [string, string]>> = {
  crashes: ['crash', 'crashes'],
  losses: ['message loss', 'message losses'],
  duplicates: ['duplicate', 'duplicates'],
  partitions: ['partition', 'partitions'],
};

/** Lists what the moves use that the model's own budgets and `disabled` list do not allow. */
export function listBeyondModel(
  { disabled }: MinimalModel,
  own: Budgets,
  moves: readonly PathMove[],
): string[] {
  const all = moves.map(({ traits }) => traits);
  const charges = all.flatMap((traits) => traits.charges);
  const budgets = new Map(charges.map(({ counter, budget }) => [counter, budget]));
  const exceeded = [...budgets].flatMap(([counter, budget]) => {
    const used = charges.filter((one) => one.counter === counter).length;
    const max = getAllowance(own, budget);
    if (used <= max) return [];
    const use = isFaultBudget(budget)
      ? `${used} ${FAULT_NOUNS[budget][used === 1 ? 0 : 1]}`
      : `${budget} firing ${formatTimes(used)}`;
    return [`${use} (the model allows ${max})`];
  });
  const enabled = disabled
    .filter((entry) => all.some(matchNames([entry])))
    .map((entry) => (isMessage(entry) ? describeDisabledMessages(entry) : `the timer ${entry}`));
  return [...exceeded, ...enabled.map((entry) => `${entry} (disabled in the model)`)];
}
