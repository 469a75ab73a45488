/**
 * Causal consistency checker for reads and writes. The definition is CC of Bouajjani, Enea,
 * Guerraoui and Hamza, "On Verifying Causal Consistency" (2017): some partial order contains
 * program order, and each read returns a write that no other write in its past follows. Causal
 * memory and causal convergence both imply CC, so a violation of CC violates them too.
 * `definitions.ts` decides all three.
 *
 *     A  |- x:write 1 -|  |- y:write 1 -|
 *     B                      |- y:read 1 -|  |- x:read nothing -|    Its past has the write of x.
 *
 * If no value is written to a key twice, each read identifies its write, and the cost is the number
 * of operations times the number of clients. Otherwise the problem is NP-complete, and the checker
 * backtracks over the writes that each read could have observed, within a step budget.
 *
 * Program order is as in `sequential.ts`. A write with an unknown outcome precedes only the reads
 * that observe it, so it never has to take effect.
 */
import type { HistoryOperation } from '../histories/history.ts';
import type { LinearizabilityOptions } from '../linearizability/linearizability.ts';
import type { AnyModel } from '../models/all.ts';
import { computeDefaultBudget, filterInformative } from '../search/problem.ts';
import type { CausalAnomaly } from './order.ts';
import { listChoices, searchSources, toReadsFrom, type ReadsFrom } from './sources.ts';

export type CausalResult =
  | { readonly answer: 'causally consistent'; readonly readsFrom: ReadsFrom }
  | {
      readonly answer: 'not causally consistent';
      readonly anomaly: CausalAnomaly;
      /** True if the anomaly assumes one choice of writes. Every other choice has one too. */
      readonly isOneChoice: boolean;
    }
  | { readonly answer: 'unknown'; readonly limit: 'steps' | 'memory' };

/** Vector clocks of this size take 200 MB. */
const MAX_CELLS = 50_000_000;

const MODEL_NAMES = ['register', 'cas-register', 'key-value'];

/**
 * Returns an error message if the checker does not support the model or an operation.
 * @param locate names an event's place in the user's file
 */
export function validateCausal(
  model: AnyModel,
  history: readonly HistoryOperation[],
  locate = (event: number): string => `event ${event}`,
): string | null {
  const rule = 'Causal consistency is checked only for plain reads and writes';
  if (!MODEL_NAMES.includes(model.name)) {
    return `${rule}, so the model cannot be ${model.name}. Use one of: ${MODEL_NAMES.join(', ')}.`;
  }
  const other = filterInformative(model, history).find((one) => !model.plain?.(one));
  return other ? `${rule}, but ${locate(other.begun)} invokes ${other.name}.` : null;
}

/** @param history operations in order of invocation, which `validateCausal` accepts */
export function checkCausal(
  model: AnyModel,
  history: readonly HistoryOperation[],
  options: LinearizabilityOptions = {},
): CausalResult {
  const problem = validateCausal(model, history);
  if (problem !== null) throw new Error(problem);
  const { order, reads } = listChoices(model, history, options);
  const unwritten = reads.find(({ candidates }) => candidates.length === 0);
  if (unwritten)
    return refute({ kind: 'unwritten value', read: order.get(unwritten.index) }, false);
  if (order.cells > MAX_CELLS) return { answer: 'unknown', limit: 'memory' };
  const budget = options.budget ?? computeDefaultBudget(history.length);
  const attempts = budget / Math.max(1, order.cells);
  const found = searchSources(reads, (sources) => order.findAnomaly(sources), attempts);
  if (found === null) return { answer: 'unknown', limit: 'steps' };
  if ('anomaly' in found) return refute(found.anomaly, found.isOneChoice);
  return { answer: 'causally consistent', readsFrom: toReadsFrom(order, found.sources) };
}

function refute(anomaly: CausalAnomaly, isOneChoice: boolean): CausalResult {
  return { answer: 'not causally consistent', anomaly, isOneChoice };
}
