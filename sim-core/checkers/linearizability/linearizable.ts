/** Linearizability as a claim. Checks a run's history and produces a sentence and evidence. */
import { unreachable } from '../../base/assert.ts';
import { historyClaim } from '../histories/history-claim.ts';
import { findBlamed } from './blame.ts';
import {
  holds,
  unknown,
  violated,
  type Claim,
  type ClaimInfo,
  type Judgement,
} from '../claims/claim.ts';
import {
  buildEvidence,
  MAX_HIGHLIGHTED,
  describeOperation,
  describeWithClient,
  describePast,
  describeState,
  buildWitness,
  nameObject,
} from './explain.ts';
import type { InitialStateLookup, CandidateOrder } from './explain.ts';
import { hasReply, type HistoryOperation } from '../histories/history.ts';
import {
  checkLinearizability,
  getInitialState,
  type UndecidedSearch,
  type KeyOrder,
  type PartialOrder,
  type LinearizabilityResult,
  type LinearizabilityOptions,
  type Refutation,
} from './linearizability.ts';
import { STORE_ORDER } from './linearizability-object.ts';
import { linearizableMemory } from './linearizable-memory.ts';
import type { AnyModel } from '../models/all.ts';
import { withQuotedStrings } from '../models/format-value.ts';
import { markVacuity } from './vacuity.ts';
import { count, formatAlternatives, formatNumber, mergeVerbs } from '../../base/text/format.ts';

/** Maximum length of an order that the verdict lists in full. */
const MAX_LISTED = 8;

/** Maximum number of states that the verdict lists. */
const MAX_STATES = 3;

/** @param model the sequential model that the operations are checked against */
export function linearizable(
  info: ClaimInfo,
  model: AnyModel,
  options: LinearizabilityOptions = {},
): Claim {
  const historyModel = { model: model.name, initial: options.initial ?? {} };
  return historyClaim(
    { ...info, historyModel },
    (operations) => markVacuity(judgeHistory(model, operations, options), model, operations),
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
  return judgeWithCulprit(model, operations, options).judgement;
}

/** Like `judgeHistory`, but also returns the operation that cannot be linearized, if any. */
export function judgeWithCulprit(
  model: AnyModel,
  operations: readonly HistoryOperation[],
  options: LinearizabilityOptions,
): { readonly judgement: HistoryJudgement; readonly culprit: HistoryOperation | null } {
  const quotingModel = withQuotedStrings(model, operations, options.initial);
  const result = checkLinearizability(quotingModel, operations, options);
  const initial: InitialStateLookup = (key) => getInitialState(model, key, options);
  const judgement = toJudgement({ model: quotingModel, result, initial, operations });
  const evidence = options.omitsEvidence ? {} : toEvidence(quotingModel, result, initial);
  // Without a reply that constrains the order, every history is linearizable.
  const isVacuous =
    judgement.outcome === 'holds' && (judgement.premises === 0 || !operations.some(hasReply));
  return {
    judgement: { ...judgement, ...evidence, premises: isVacuous ? 0 : operations.length },
    culprit: result.answer === 'not linearizable' ? result.culprit : null,
  };
}

interface CheckedHistory {
  readonly model: AnyModel;
  readonly result: LinearizabilityResult;
  readonly initial: InitialStateLookup;
  readonly operations: readonly HistoryOperation[];
}

function toJudgement({ model, result, initial, operations }: CheckedHistory): HistoryJudgement {
  switch (result.answer) {
    case 'linearizable':
      return reportValid(model, result.keys);
    case 'not linearizable':
      return reportViolation(model, result, initial, operations);
    case 'unknown':
      return reportUnknown(model, result);
    default:
      return unreachable(result);
  }
}

function toEvidence(
  model: AnyModel,
  result: LinearizabilityResult,
  initial: InitialStateLookup,
): Pick<Judgement, 'evidence'> {
  if (result.answer !== 'linearizable') {
    const stuck = result.answer === 'unknown' ? result.due : result.culprit;
    return buildEvidence(model, result.key, toStuckOrders(model, stuck, result.longest), initial);
  }
  const { keys } = result;
  if (keys.every(({ order }) => order.length === 0)) return {};
  const orders = keys.map(({ order, method }) => ({
    order,
    stuck: null,
    isActual: method === STORE_ORDER,
  }));
  return buildEvidence(model, keys.length === 1 ? (keys[0]?.key ?? '') : '', orders, initial);
}

function reportValid(model: AnyModel, keys: readonly KeyOrder[]): Judgement {
  const [only] = keys;
  const allOperations = only && keys.length === 1 ? only.order : keys.flatMap(({ order }) => order);
  const witness = buildWitness(
    allOperations.length <= MAX_HIGHLIGHTED ? allOperations : allOperations.slice(-1),
  );
  return holds(describeValid(model, keys, allOperations), allOperations.length, witness);
}

function describeValid(
  model: AnyModel,
  keys: readonly KeyOrder[],
  allOperations: readonly HistoryOperation[],
): string {
  if (allOperations.length === 0) return 'No call got a response, so there is nothing to check.';
  if (keys.length > 1) {
    const calls = `${formatNumber(allOperations.length)} calls on ${count(keys.length, 'object')}`;
    return `For each object, one order explains every response (${calls}).`;
  }
  if (allOperations.length > MAX_LISTED)
    return `One order of the ${formatNumber(allOperations.length)} calls explains every response.`;
  const list = allOperations.map((operation) => describeWithClient(model, operation)).join(', ');
  return `One order of the calls explains every response: ${list}.`;
}

function reportViolation(
  model: AnyModel,
  refutation: Refutation,
  initial: InitialStateLookup,
  history: readonly HistoryOperation[],
): Judgement {
  const { culprit, key, longest, conflictsWith } = refutation;
  const blamed = conflictsWith ?? findBlamed({ model, culprit, history, initial: initial(key) });
  const around = (longest[0]?.order ?? []).filter(({ ended }) => ended > culprit.begun);
  const witness = buildWitness([
    ...(blamed ? [blamed] : []),
    ...around.slice(-MAX_HIGHLIGHTED),
    culprit,
  ]);
  return violated(describeViolation(model, refutation, blamed), witness);
}

/** Pairs each partial order with the operation that cannot come next. */
function toStuckOrders(
  model: AnyModel,
  operation: HistoryOperation,
  orders: readonly PartialOrder[],
): CandidateOrder[] {
  return orders.map(({ order, state }) => {
    return { order, stuck: { operation, because: describeState(model, operation.key, state) } };
  });
}

/**
 * Describes a violation: "B read 1 after A's write of 2 had returned, but x holds 2 in every valid
 * order up to that point."
 */
function describeViolation(
  model: AnyModel,
  { culprit, key, states }: Refutation,
  blamed: HistoryOperation | null,
): string {
  let description = describePast(model, culprit);
  if (blamed !== null && blamed.ended < culprit.begun) {
    const isOwn = blamed.node === culprit.node;
    const earlier = isOwn
      ? `its own ${describeOperation(model, blamed)}`
      : describeWithClient(model, blamed);
    description += ` after ${earlier} had returned`;
  }
  if (states.length === 0 || states.length > MAX_STATES) {
    return `${description}; no order of these operations allows it.`;
  }
  const state = describeState(model, key, joinStates(model, states));
  return `${description}, but ${state} in every valid order up to that point.`;
}

/** Where keys are named, "holds 0 or holds 4 or holds 2" becomes "holds 0, 4 or 2". */
function joinStates({ keyNoun }: AnyModel, states: readonly string[]): string {
  const isList = keyNoun !== undefined && !states.some((state) => state.includes(','));
  return isList ? formatAlternatives(mergeVerbs(states)) : states.join(' or ');
}

/** Factor by which a second attempt should increase the budget. */
const RETRY_FACTOR = 10;

/** Suggests ways to get a result. Unique values help because each identifies its write. */
function suggestRemedies(model: AnyModel, key: string, isFull: boolean): string {
  const remedies = [
    ...(isFull ? [] : ['more steps']),
    ...(model.plain ? ['a unique value for each write'] : []),
    `a shorter history${key === '' ? '' : ` of ${nameObject(model, key)}`}`,
  ];
  const full = isFull ? 'The search ran out of memory. ' : '';
  return `${full}What could help: ${remedies.join(', or ')}.`;
}

function reportUnknown(model: AnyModel, { key, due, stats }: UndecidedSearch): HistoryJudgement {
  const { steps, operations, placed, open, triedStoreOrder, isFull } = stats;
  const onKey = key === '' ? '' : ` on ${nameObject(model, key)}`;
  const calls = `the ${formatNumber(operations)} calls${onKey}`;
  const progress = `ordered ${formatNumber(placed)} of them, with up to ${open} open at once`;
  const sentence = [
    `The checker could not decide whether ${calls} are linearizable.`,
    ...(triedStoreOrder ? ['The store’s own execution order is not valid.'] : []),
    `${formatNumber(steps)} search steps ${progress}.`,
    suggestRemedies(model, key, isFull),
  ].join(' ');
  return {
    ...unknown(sentence, [due.begun]),
    ...(isFull ? {} : { mayNeed: RETRY_FACTOR * steps }),
  };
}
