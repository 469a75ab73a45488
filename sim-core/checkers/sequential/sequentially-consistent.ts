/** The verdict on a history's sequential consistency, with its sentence and evidence. */
import { unreachable } from '../../base/assert.ts';
import { holds, unknown, violated, type Judgement } from '../claims/claim.ts';
import {
  buildEvidence,
  MAX_HIGHLIGHTED,
  describeWithClient,
  describeKey,
  describePast,
  buildWitness,
  type InitialStateLookup,
  type CandidateOrder,
} from '../linearizability/explain.ts';
import type { HistoryOperation } from '../histories/history.ts';
import {
  getInitialState,
  type LinearizabilityOptions,
} from '../linearizability/linearizability.ts';
import type { AnyModel } from '../models/all.ts';
import { withQuotedStrings } from '../models/format-value.ts';
import { checkSequential, type SequentialResult, type StuckOrder } from './sequential.ts';
import { formatNumber } from '../../base/text/format.ts';

/** Checks a history and returns the verdict's sentence, witness and evidence. */
export function judgeSequential(
  model: AnyModel,
  operations: readonly HistoryOperation[],
  options: LinearizabilityOptions,
): Judgement {
  const quotingModel = withQuotedStrings(model, operations, options.initial);
  const found = checkSequential(quotingModel, operations, options);
  const judgement = toJudgement(quotingModel, found, (key) => getInitialState(model, key, options));
  return { ...judgement, premises: operations.length };
}

function toJudgement(
  model: AnyModel,
  found: SequentialResult,
  initial: InitialStateLookup,
): Judgement {
  switch (found.answer) {
    case 'sequentially consistent':
      return reportValid(model, found.order, initial);
    case 'not sequentially consistent':
      return reportViolation(model, found.longest, initial);
    case 'unknown': {
      const { order = [], next = [] } = found.longest[0] ?? {};
      const progress = `${formatNumber(order.length)} of ${formatNumber(found.operations)} calls`;
      const tried = `${formatNumber(found.steps)} search steps ordered ${progress}`;
      const sentence = `The checker could not decide sequential consistency: ${tried}.`;
      return {
        ...unknown(sentence, buildWitness(next)),
        ...buildEvidence(model, '', toStuckOrders(found.longest), initial),
      };
    }
    default:
      return unreachable(found);
  }
}

function reportValid(
  model: AnyModel,
  order: readonly HistoryOperation[],
  initial: InitialStateLookup,
): Judgement {
  if (order.length === 0) return holds('No call got a response, so there is nothing to check.', 0);
  const sentence = 'One order that respects each client’s program order explains every response.';
  const witness = buildWitness(order.length <= MAX_HIGHLIGHTED ? order : order.slice(-1));
  return {
    ...holds(sentence, order.length, witness),
    ...buildEvidence(model, '', [{ order, stuck: null }], initial),
  };
}

/** Reports a violation with one longest order. Others may be as long, and stop elsewhere. */
function reportViolation(
  model: AnyModel,
  longest: readonly StuckOrder[],
  initial: InitialStateLookup,
): Judgement {
  const { order = [], next = [] } = longest[0] ?? {};
  const last = order.at(-1);
  const hasKeys = new Set([...order, ...next].map(({ key }) => key)).size > 1;
  const locate = (operation: HistoryOperation): string => (hasKeys ? describeKey(operation) : '');
  const blocked = next.map((one) => describePast(model, one) + locate(one)).join(', ');
  const noOrder = 'no order that respects each client’s program order';
  const ending = last && describeWithClient(model, last) + locate(last);
  const progress = ending
    ? `explains every response. A longest one ends with ${ending}`
    : 'can begin with any of these';
  const witness = buildWitness([...order.slice(-MAX_HIGHLIGHTED), ...next]);
  return {
    ...violated(`${blocked}: ${noOrder} ${progress}.`, witness),
    ...buildEvidence(model, '', toStuckOrders(longest), initial),
  };
}

function toStuckOrders(longest: readonly StuckOrder[]): CandidateOrder[] {
  return longest.map(({ order, state, next: [operation] }) => {
    return { order, stuck: operation ? { operation, because: state } : null };
  });
}
