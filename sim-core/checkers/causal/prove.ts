/** The orders that explain a causally consistent history, and the other definitions' view of it. */
import type { HistoryOperation } from '../histories/history.ts';
import type { LinearizabilityOptions } from '../linearizability/linearizability.ts';
import type { AnyModel } from '../models/all.ts';
import type { Proof, ValidOrder } from './valid-order.ts';
import { decideCausalDefinitions, type CausalDefinitions } from './definitions.ts';
import { describeDifference } from './explain.ts';
import type { CausalOrder } from './order.ts';
import { listChoices, toSources } from './sources.ts';
import { orderForRead } from './write-order.ts';

/** Returns an order for each process that reads or, if causal memory fails, for each read. */
export function proveCausal(
  model: AnyModel,
  history: readonly HistoryOperation[],
  { initial = {} }: LinearizabilityOptions,
): Proof {
  const found = decideCausalDefinitions(model, history, { initial });
  const { memory, convergence } = found;
  const remark = describeDifference(model, found) ?? describeUndecided(found);
  const choices = listChoices(model, history, { initial });
  return {
    orders: listProcessOrders(found) ?? listReadOrders(found, choices.order),
    // The caller has checked CC, with a larger budget.
    definitions: { weak: 'yes', memory: memory.answer, convergence: convergence.answer },
    ...(remark !== null && { remark }),
  };
}

function listProcessOrders({ memory }: CausalDefinitions): ValidOrder[] | null {
  if (memory.answer !== 'yes') return null;
  return [...memory.orders]
    .filter(([, operations]) => operations.some((one) => memory.readsFrom.has(one)))
    .map(([process, operations]) => ({ explains: 'process', process, operations }));
}

function listReadOrders({ weak }: CausalDefinitions, causal: CausalOrder): ValidOrder[] {
  if (weak.answer !== 'yes') return [];
  const sources = toSources(causal, weak.readsFrom);
  const reads = [...sources.keys()].sort((a, b) => a - b);
  return reads.map((read) => {
    const operations = orderForRead(causal, sources, read);
    return { explains: 'read', process: causal.get(read).node, operations };
  });
}

function describeUndecided({ memory, convergence }: CausalDefinitions): string | null {
  const open = [
    ...(memory.answer === 'unknown' ? ['causal memory'] : []),
    ...(convergence.answer === 'unknown' ? ['causal convergence'] : []),
  ];
  if (open.length === 0) return null;
  return `This is weak causal consistency (CC). The checker could not decide ${open.join(' or ')}.`;
}
