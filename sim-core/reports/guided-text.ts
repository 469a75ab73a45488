/** The wording of a guided search's extent, for the terminal and the page. */
import { count, formatList, formatNumber } from '../base/text/format.ts';
import type { Budgets } from '../lesson/budgets.ts';
import type { GuidedExtent } from '../lesson/check-row.ts';
import { formatBudgetedTimer } from '../lesson/words/describe-budgets.ts';

/** "6,000,000 steps in 4 searches, with runs of up to 60 steps" */
export function describeExtent({ searches, steps, depth }: GuidedExtent): string {
  const all = `${formatNumber(searches)} ${searches === 1 ? 'search' : 'searches'}`;
  return `${formatNumber(steps)} steps in ${all}, with runs of up to ${count(depth, 'step')}`;
}

/** Names the timers that could fire more often than in the exhaustive search. '' if none could. */
export function describeRaisedTimers({ timeouts }: Budgets, exhaustive: Budgets): string {
  const getMax = (timer: string): number => timeouts[timer] ?? timeouts['*'] ?? Infinity;
  const raised = Object.entries(exhaustive.timeouts).flatMap(([timer, max]) =>
    getMax(timer) > max ? [timer] : [],
  );
  if (raised.length === 0) return '';
  const max = Math.max(...raised.map(getMax));
  const often = max === Infinity ? 'any number of times' : `up to ${max} times`;
  return `It let ${formatList(raised.map(formatBudgetedTimer))} fire ${often}.`;
}
