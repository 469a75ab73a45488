/** Confirmation of a counterexample in a real run, and its relation to the model's limits. */
import { formatTimes } from '../../base/format.ts';
import { matchNames } from '../../kernel/match-names.ts';
import type { TraceEvent } from '../../kernel/event.ts';
import type { ScheduledChoice } from '../../kernel/scheduler.ts';
import { isMessage, type Budgets, type FaultBudget } from '../../lesson/budgets.ts';
import type { MinimalModel } from '../../lesson/scenario.ts';
import { runCluster } from '../../run/run.ts';
import { withSteps } from '../../run/steps.ts';
import { replayPath } from '../states/replay-path.ts';
import { hasReading } from '../states/stage.ts';
import { getAllowance, isFaultBudget } from './move-traits.ts';
import type { PathMove, SwarmContext } from './path.ts';
import { describeDisabledMessages } from '../../lesson/describe-budgets.ts';

/** Returns the steps of these moves, or null if the claim has no violation or error in time. */
export function confirmViolation(
  { config, seed, stepper }: SwarmContext,
  claim: string,
  moves: readonly PathMove[],
): readonly ScheduledChoice[] | null {
  const path = moves.map(({ move }) => move);
  const { steps } = replayPath(config, path, { seed, stepper });
  const spec = { scenario: '', variant: '', parameters: {}, seed, interventions: [] };
  const cluster = { ...config, claims: config.claims.filter(({ name }) => name === claim) };
  // As in the exhaustive search, a declared skew or drift matters only to a run that reads a clock.
  const lacksClocks = config.hasDeclaredClocks?.(steps) === false;
  let hasReadings = false;
  const recorder = { event: (event: TraceEvent) => void (hasReadings ||= hasReading(event)) };
  const options = { skipFingerprint: true, ...(lacksClocks && { recorder }) };
  const run = runCluster(cluster, withSteps(spec, steps), options);
  if (hasReadings) return null;
  const hasAllSteps = run.notApplied.every((one) => one.do !== 'steps');
  const { outcome, code } = run.verdicts[0] ?? {};
  return hasAllSteps && (outcome === 'violated' || code === 'claim-error') ? steps : null;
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
