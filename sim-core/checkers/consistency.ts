/** The consistency models that an imported history can be checked against. */
import { assert } from '../base/assert.ts';
import { err, ok, type Result } from '../base/result.ts';
import { validateCausal } from './causal/check.ts';
import { judgeCausal, judgeCausalMemory } from './causal/judge.ts';
import { proveCausal } from './causal/prove.ts';
import type { Judgement } from './claims/claim.ts';
import type { HistoryOperation } from './histories/history.ts';
import { checkLinearizability, mergeKeyOrders } from './linearizability/linearizability.ts';
import type { LinearizabilityOptions } from './linearizability/linearizability.ts';
import { judgeHistory, type HistoryJudgement } from './linearizability/linearizable.ts';
import type { AnyModel } from './models/all.ts';
import { checkSequential } from './sequential/sequential.ts';
import { judgeSequential } from './sequential/sequentially-consistent.ts';
import { findUnknownModel, LEVELS, splitModels } from './transactions/levels.ts';
import type { Proof } from './causal/valid-order.ts';

type Property =
  | 'linearizable'
  | 'sequentially consistent'
  | 'causally consistent'
  | 'weakly causally consistent';

type ConsistencyVerdict = Property | `not ${Property}` | 'unknown';

export interface ConsistencyChecker {
  readonly property: Property;
  /** Returns an error message if the checker does not support the history. */
  readonly validate?: typeof validateCausal;
  readonly judge: HistoryFunction<HistoryJudgement>;
  /** Checks a valid history again, and returns the orders that explain it. */
  readonly prove: HistoryFunction<Proof>;
}

type HistoryFunction<Returned> = (
  model: AnyModel,
  operations: readonly HistoryOperation[],
  options: LinearizabilityOptions,
) => Returned;

const proveLinearizable: HistoryFunction<Proof> = (...input) => {
  const found = checkLinearizability(...input);
  if (found.answer !== 'linearizable') return { orders: [] };
  return { orders: [{ explains: 'all', operations: mergeKeyOrders(found.keys) }] };
};

const proveSequential: HistoryFunction<Proof> = (...input) => {
  const found = checkSequential(...input);
  return { orders: 'order' in found ? [{ explains: 'all', operations: found.order }] : [] };
};

const CHECKERS = new Map<string, ConsistencyChecker>([
  ['linearizable', { property: 'linearizable', judge: judgeHistory, prove: proveLinearizable }],
  [
    'sequential',
    { property: 'sequentially consistent', judge: judgeSequential, prove: proveSequential },
  ],
  [
    'causal',
    {
      property: 'causally consistent',
      judge: judgeCausalMemory,
      prove: proveCausal,
      validate: validateCausal,
    },
  ],
  [
    'weak-causal',
    {
      property: 'weakly causally consistent',
      judge: judgeCausal,
      prove: proveCausal,
      validate: validateCausal,
    },
  ],
]);

/** Returns the consistency models that can check the history, from the strongest. */
export function listConsistencies(
  model: AnyModel,
  operations: readonly HistoryOperation[],
): string[] {
  return [...CHECKERS].flatMap(([name, { validate }]) =>
    validate?.(model, operations) ? [] : name,
  );
}

/** Validates a consistency model of objects, or a list of models of transactions. */
export function findConsistency(name: string | undefined): Result<string | undefined> {
  if (name === undefined || CHECKERS.has(name)) return ok(name);
  const models = splitModels(String(name));
  const unknown = findUnknownModel(models.length > 0 ? models : [name]);
  const usual = [...CHECKERS.keys(), ...LEVELS].join(', ');
  return unknown ? err(`${unknown} The usual ones are: ${usual}.`) : ok(models.join());
}

/** False for the models that only transactions have. */
export function appliesToObjects(name: string): boolean {
  return CHECKERS.has(name);
}

export function isCausal(name: string | undefined): boolean {
  return name === 'causal' || name === 'weak-causal';
}

export function getChecker(name = 'linearizable'): ConsistencyChecker {
  const checker = CHECKERS.get(name);
  assert(checker !== undefined, 'the name of a consistency model has been validated');
  return checker;
}

export function nameVerdict(
  { property }: ConsistencyChecker,
  outcome: Judgement['outcome'],
): ConsistencyVerdict {
  if (outcome === 'unknown') return outcome;
  return outcome === 'holds' ? property : `not ${property}`;
}
