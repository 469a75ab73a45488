/** The consistency models that `judge` can check a history against. */
import { assert } from '../base/assert.ts';
import { err, ok, type Result } from '../base/result.ts';
import { validateCausal } from './causal/check.ts';
import { judgeCausal } from './causal/judge.ts';
import type { Judgement } from './claim.ts';
import type { HistoryOperation } from './history.ts';
import type { LinearizabilityOptions } from './linearizability.ts';
import { judgeHistory, type HistoryJudgement } from './linearizable.ts';
import type { AnyModel } from './models/all.ts';
import { judgeSequential } from './sequentially-consistent.ts';
import { findUnknownModel, LEVELS, splitModels } from './transactions/levels.ts';

type Property = 'linearizable' | 'sequentially consistent' | 'causally consistent';

export type ConsistencyVerdict = Property | `not ${Property}` | 'unknown';

export interface ConsistencyChecker {
  readonly property: Property;
  /** Returns an error message if the checker does not support the history. */
  validate?(model: AnyModel, operations: readonly HistoryOperation[]): string | null;
  judge(
    model: AnyModel,
    operations: readonly HistoryOperation[],
    options: LinearizabilityOptions,
  ): HistoryJudgement;
}

const CHECKERS = new Map<string, ConsistencyChecker>([
  ['linearizable', { property: 'linearizable', judge: judgeHistory }],
  ['sequential', { property: 'sequentially consistent', judge: judgeSequential }],
  ['causal', { property: 'causally consistent', judge: judgeCausal, validate: validateCausal }],
]);

/** Validates a consistency model of objects, or a list of models of transactions. */
export function findConsistency(name: string | undefined): Result<string | undefined> {
  if (name === undefined) return ok(name);
  const models = splitModels(String(name));
  const unknown = findUnknownModel(models.length > 0 ? models : [name]);
  const usual = [...CHECKERS.keys(), ...LEVELS].join(', ');
  return unknown ? err(`${unknown} The usual ones are: ${usual}.`) : ok(models.join());
}

/** False for the models that only transactions have. */
export function appliesToObjects(name: string): boolean {
  return CHECKERS.has(name);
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
