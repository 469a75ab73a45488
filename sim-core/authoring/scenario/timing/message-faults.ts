/** The losses and duplicates that a model's budgets allow, as interventions in timed runs. */
import { MAX_GROWN_BUDGET } from '../../../lesson/budgets.ts';
import type { Intervention } from '../../../spec/spec.ts';
import type { TraceEvent } from '../../../trace/event.ts';
import type { Declaration } from '../../program/declaration.ts';
import { getLinkSettings, hasRate, RATES } from '../cluster/network.ts';

/** A series of losses begins at one of this many first messages, such as a lease's renewal. */
const FIRST_MESSAGES = 3;

/** A longer series has only the length of its budget. */
const SHORT_SERIES = [1, 2, 3];

const MAX_SERIES = 50;

/** Lists series of faults, each on one type of message on one link. The earliest come first. */
export function listMessageFaults(
  declaration: Declaration,
  deliveries: readonly TraceEvent[],
): Intervention[][] {
  const early = deliveries.filter(({ n, copy }) => n < FIRST_MESSAGES && copy === 0);
  const distinct = new Map(early.map((one) => [[one.peer, one.node, one.type, one.n].join(), one]));
  return [...distinct.values()]
    .sort((a, b) => a.n - b.n)
    .flatMap(({ peer: from, node: to, type, n: first }) =>
      (['losses', 'duplicates'] as const).flatMap((fault) => {
        const budget = Math.min(getBudget(declaration, fault, from, to), MAX_SERIES);
        const shorter = SHORT_SERIES.filter((length) => length < budget);
        return (budget > 0 ? [budget, ...shorter] : []).map((length) =>
          Array.from({ length }, (_, index): Intervention => {
            const message = { from, to, type, n: first + index, copy: 0 };
            return { do: fault === 'losses' ? 'drop' : 'duplicate', ...message };
          }),
        );
      }),
    );
}

function getBudget(
  declaration: Declaration,
  fault: keyof typeof RATES,
  from: string,
  to: string,
): number {
  // A tcp link repeats a lost message, after a time that the protocol does not declare.
  if (declaration.link === 'tcp') return 0;
  const { maxLosses, maxDuplicates } = declaration.budgets;
  const declared = fault === 'losses' ? maxLosses : maxDuplicates;
  if (!hasRate(declaration, fault)) return declared ?? 0;
  const rate = getLinkSettings(declaration, from, to)[RATES[fault]]?.num ?? 0;
  return rate > 0 ? (declared ?? MAX_GROWN_BUDGET) : 0;
}
