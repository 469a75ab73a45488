/**
 * Sequential consistency as a claim. Checks a run's history and produces a sentence and evidence.
 */
import { unreachable } from '../base/assert.ts';
import { aboutHistory } from './about-history.ts';
import { holds, unknown, violated, type Claim, type ClaimWords, type Judgement } from './claim.ts';
import { evidenceOf, MOST_LIT, ownerWords, pastWords, witnessOf } from './explain.ts';
import type { InitialOf, ShownOrder } from './explain.ts';
import type { HistoryOperation } from './history.ts';
import { initialOf, type LinearizabilityOptions } from './linearizability.ts';
import type { AnyModel } from './models/all.ts';
import { tellingApart } from './models/shown.ts';
import { checkSequential, type Sequential, type StuckOrder } from './sequential.ts';
import { grouped } from '../base/numbers-in-words.ts';

/** @param model the sequential model that the operations are checked against */
export function sequentiallyConsistent(
  words: ClaimWords,
  model: AnyModel,
  options: LinearizabilityOptions = {},
): Claim {
  return aboutHistory(words, (operations) => {
    const spoken = tellingApart(model, operations, options.initial);
    const found = checkSequential(spoken, operations, options);
    const judgement = judgementOf(spoken, found, (key) => initialOf(model, key, options));
    return { ...judgement, premises: operations.length };
  });
}

function judgementOf(model: AnyModel, found: Sequential, initial: InitialOf): Judgement {
  switch (found.answer) {
    case 'sequentially consistent':
      return explained(model, found.order, initial);
    case 'not sequentially consistent':
      return refuted(model, found.longest, initial);
    case 'unknown': {
      const { order = [], next = [] } = found.longest[0] ?? {};
      const far = `${grouped(order.length)} of ${grouped(found.operations)} calls`;
      const tried = `${grouped(found.steps)} search steps ordered ${far}`;
      const sentence = `The checker could not decide sequential consistency: ${tried}.`;
      return {
        ...unknown(sentence, witnessOf(next)),
        ...evidenceOf(model, '', stuckOrders(found.longest), initial),
      };
    }
    default:
      return unreachable(found);
  }
}

function explained(
  model: AnyModel,
  order: readonly HistoryOperation[],
  initial: InitialOf,
): Judgement {
  if (order.length === 0) return holds('No call got a response, so there is nothing to check.', 0);
  const sentence = 'One order that respects each client’s program order explains every response.';
  const witness = witnessOf(order.length <= MOST_LIT ? order : order.slice(-1));
  return {
    ...holds(sentence, order.length, witness),
    ...evidenceOf(model, '', [{ order, stuck: null }], initial),
  };
}

/**
 * Reports a violation: "A read nothing, B read nothing: no order that respects each client’s
 * program order gets further than …".
 */
function refuted(model: AnyModel, longest: readonly StuckOrder[], initial: InitialOf): Judgement {
  const { order = [], next = [] } = longest[0] ?? {};
  const last = order.at(-1);
  const told = next.map((operation) => pastWords(model, operation)).join(', ');
  const kept = 'no order that respects each client’s program order';
  const far = last ? `gets further than ${ownerWords(model, last)}` : 'can begin with any of these';
  const witness = witnessOf([...order.slice(-MOST_LIT), ...next]);
  return {
    ...violated(`${told}: ${kept} ${far}.`, witness),
    ...evidenceOf(model, '', stuckOrders(longest), initial),
  };
}

function stuckOrders(longest: readonly StuckOrder[]): ShownOrder[] {
  return longest.map(({ order, state, next: [operation] }) => {
    return { order, stuck: operation ? { operation, because: state } : null };
  });
}
