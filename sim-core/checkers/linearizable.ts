/** Linearizability as a claim. Checks a run's history and produces a sentence and evidence. */
import { unreachable } from '../base/assert.ts';
import { aboutHistory } from './about-history.ts';
import { blamedFor } from './blame.ts';
import { holds, unknown, violated, type Claim, type ClaimWords, type Judgement } from './claim.ts';
import {
  evidenceOf,
  MOST_LIT,
  nounWords,
  ownerWords,
  pastWords,
  stateWords,
  witnessOf,
} from './explain.ts';
import type { InitialOf, ShownOrder } from './explain.ts';
import { hasReply, type HistoryOperation } from './history.ts';
import {
  checkLinearizability,
  initialOf,
  type GivenUp,
  type KeyOrder,
  type PartialOrder,
  type Linearizability,
  type LinearizabilityOptions,
  type Refutation,
} from './linearizability.ts';
import { OWN } from './linearizability-object.ts';
import { linearizableMemory } from './linearizable-memory.ts';
import type { AnyModel } from './models/all.ts';
import { tellingApart } from './models/shown.ts';
import { count, grouped } from '../base/numbers-in-words.ts';

/** Maximum length of an order that the verdict lists in full. */
const MOST_TOLD = 8;

/** Maximum number of states that the verdict lists. */
const MOST_STATES = 3;

/** @param model the sequential model that the operations are checked against */
export function linearizable(
  words: ClaimWords,
  model: AnyModel,
  options: LinearizabilityOptions = {},
): Claim {
  const historyModel = { model: model.name, initial: options.initial ?? {} };
  return aboutHistory(
    { ...words, historyModel },
    (operations) => judgeHistory(model, operations, options),
    linearizableMemory(model, options),
  );
}

export interface HistoryJudgement extends Judgement {
  /** For an *unknown* outcome that more steps may decide: a budget that is worth trying. */
  readonly mayNeed?: number;
}

/** Checks a history and returns the verdict's sentence, witness and evidence. */
export function judgeHistory(
  model: AnyModel,
  operations: readonly HistoryOperation[],
  options: LinearizabilityOptions = {},
): HistoryJudgement {
  const spoken = tellingApart(model, operations, options.initial);
  const found = checkLinearizability(spoken, operations, options);
  const initial: InitialOf = (key) => initialOf(model, key, options);
  const judgement = judgementOf({ model: spoken, result: found, initial, operations });
  // Without a reply that constrains the order, every history is linearizable.
  const isVacuous =
    judgement.outcome === 'holds' && (judgement.premises === 0 || !operations.some(hasReply));
  return { ...judgement, premises: isVacuous ? 0 : operations.length };
}

interface Judged {
  readonly model: AnyModel;
  readonly result: Linearizability;
  readonly initial: InitialOf;
  readonly operations: readonly HistoryOperation[];
}

function judgementOf({ model, result, initial, operations }: Judged): HistoryJudgement {
  switch (result.answer) {
    case 'linearizable':
      return explained(model, result.keys, initial);
    case 'not linearizable':
      return refuted(model, result, initial, operations);
    case 'unknown':
      return undecided(model, result, initial);
    default:
      return unreachable(result);
  }
}

function explained(model: AnyModel, keys: readonly KeyOrder[], initial: InitialOf): Judgement {
  const all = keys.flatMap(({ order }) => order);
  const witness = witnessOf(all.length <= MOST_LIT ? all : all.slice(-1));
  const orders = keys.map(({ order, method }) => ({
    order,
    stuck: null,
    isActual: method === OWN,
  }));
  const key = keys.length === 1 ? (keys[0]?.key ?? '') : '';
  const drawn = all.length === 0 ? [] : orders;
  return {
    ...holds(explainedWords(model, keys, all), all.length, witness),
    ...evidenceOf(model, key, drawn, initial),
  };
}

function explainedWords(
  model: AnyModel,
  keys: readonly KeyOrder[],
  all: readonly HistoryOperation[],
): string {
  if (all.length === 0) return 'No call got a response, so there is nothing to check.';
  if (keys.length > 1) {
    const calls = `${grouped(all.length)} calls on ${count(keys.length, 'object')}`;
    return `For each object, one order explains every response (${calls}).`;
  }
  if (all.length > MOST_TOLD)
    return `One order of the ${grouped(all.length)} calls explains every response.`;
  const told = all.map((operation) => ownerWords(model, operation)).join(', ');
  return `One order of the calls explains every response: ${told}.`;
}

function refuted(
  model: AnyModel,
  refutation: Refutation,
  initial: InitialOf,
  history: readonly HistoryOperation[],
): Judgement {
  const { culprit, key, longest, conflictsWith } = refutation;
  const blamed = conflictsWith ?? blamedFor({ model, culprit, history, initial: initial(key) });
  const around = (longest[0]?.order ?? []).filter(({ ended }) => ended > culprit.begun);
  const witness = witnessOf([...(blamed ? [blamed] : []), ...around.slice(-MOST_LIT), culprit]);
  return {
    ...violated(refutedWords(model, refutation, blamed), witness),
    ...evidenceOf(model, key, stuckAt(model, culprit, longest), initial),
  };
}

/** Pairs each partial order with the operation that cannot come next. */
function stuckAt(
  model: AnyModel,
  operation: HistoryOperation,
  orders: readonly PartialOrder[],
): ShownOrder[] {
  return orders.map(({ order, state }) => {
    return { order, stuck: { operation, because: stateWords(model, operation.key, state) } };
  });
}

/**
 * Describes a violation: "B read 1 after A's write of 2 had returned, but x holds 2 in every valid
 * order up to that point."
 */
function refutedWords(
  model: AnyModel,
  { culprit, key, states }: Refutation,
  blamed: HistoryOperation | null,
): string {
  let what = pastWords(model, culprit);
  if (blamed !== null && blamed.ended < culprit.begun) {
    const isOwn = blamed.node === culprit.node;
    const earlier = isOwn ? `its own ${nounWords(model, blamed)}` : ownerWords(model, blamed);
    what += ` after ${earlier} had returned`;
  }
  if (states.length === 0 || states.length > MOST_STATES) {
    return `${what}; no order of these operations allows it.`;
  }
  const state = stateWords(model, key, states.join(' or '));
  return `${what}, but ${state} in every valid order up to that point.`;
}

/** Factor by which a second attempt should increase the budget. */
const MORE = 10;

/** Suggests ways to get a result. Unique values help because each identifies its write. */
function helpWords(model: AnyModel, key: string, isFull: boolean): string {
  const ways = [
    ...(isFull ? [] : ['more steps']),
    ...(model.plain ? ['a unique value for each write'] : []),
    `a shorter history${key === '' ? '' : ` of ${key}`}`,
  ];
  const full = isFull ? 'The search ran out of memory. ' : '';
  return `${full}What could help: ${ways.join(', or ')}.`;
}

function undecided(
  model: AnyModel,
  { key, due, longest, stats }: GivenUp,
  initial: InitialOf,
): HistoryJudgement {
  const { steps, operations, placed, open, triedStoreOrder, isFull } = stats;
  const calls = `the ${grouped(operations)} calls${key === '' ? '' : ` on ${key}`}`;
  const far = `ordered ${grouped(placed)} of them, with up to ${open} open at once`;
  const sentence = [
    `The checker could not decide whether ${calls} are linearizable.`,
    ...(triedStoreOrder ? ['The store’s own execution order is not valid.'] : []),
    `${grouped(steps)} search steps ${far}.`,
    helpWords(model, key, isFull),
  ].join(' ');
  return {
    ...unknown(sentence, [due.begun]),
    ...(isFull ? {} : { mayNeed: MORE * steps }),
    ...evidenceOf(model, key, stuckAt(model, due, longest), initial),
  };
}
