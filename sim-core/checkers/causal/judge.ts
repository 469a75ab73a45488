/** Turns the results of the causal consistency checkers into a sentence and a witness. */
import { count } from '../../base/text/format.ts';
import { holds, unknown, violated, type Judgement } from '../claims/claim.ts';
import {
  buildEvidence,
  buildWitness,
  describeState,
  MAX_HIGHLIGHTED,
} from '../linearizability/explain.ts';
import type { InitialStateLookup } from '../linearizability/explain.ts';
import type { HistoryOperation } from '../histories/history.ts';
import {
  checkLinearizability,
  getInitialState,
  type LinearizabilityOptions,
} from '../linearizability/linearizability.ts';
import type { AnyModel } from '../models/all.ts';
import { withQuotedStrings } from '../models/format-value.ts';
import { checkCausal, type CausalResult } from './check.ts';
import { decideCausalMemory } from './definitions.ts';
import { describeRefutation, listInvolved } from './explain.ts';
import type { CausalAnomaly } from './order.ts';

const LIMITS = {
  steps: 'it used up its budget. What could help: more steps, or a unique value for each write',
  memory: 'the history has too many operations and clients for its memory',
};

/** Judges weak causal consistency (CC). */
export function judgeCausal(
  model: AnyModel,
  operations: readonly HistoryOperation[],
  options: LinearizabilityOptions = {},
): Judgement {
  return describeResult(checkCausal(model, operations, options), model, operations, options);
}

/** Judges causal memory, which is also the definition of a sketch's answers. It implies CC. */
export function judgeCausalMemory(
  model: AnyModel,
  operations: readonly HistoryOperation[],
  options: LinearizabilityOptions = {},
): Judgement {
  const weak = checkCausal(model, operations, options);
  if (weak.answer !== 'causally consistent' || hasCommonOrder(model, operations, options))
    return describeResult(weak, model, operations, options);
  const memory = decideCausalMemory(model, operations, weak.readsFrom, options);
  if (memory.answer === 'unknown')
    return unknown(`The checker could not decide causal memory: ${LIMITS.steps}. ${WEAKER}`);
  if (memory.answer === 'yes')
    return describeResult({ ...weak, readsFrom: memory.readsFrom }, model, operations, options);
  const reason = describeRefutation(withQuotedStrings(model, operations, options.initial), memory);
  return violated(`${reason} ${WEAKER}`, buildWitness(listInvolved(memory.anomaly)));
}

/** Above this length, the order of each client costs more than a search for one common order. */
const LONG = 1000;
const STEPS_PER_OPERATION = 50;

/** True if a long history is soon found to be linearizable, which implies causal memory. */
function hasCommonOrder(
  model: AnyModel,
  operations: readonly HistoryOperation[],
  { initial = {} }: LinearizabilityOptions,
): boolean {
  if (operations.length < LONG) return false;
  const options = { initial, budget: STEPS_PER_OPERATION * operations.length, omitsEvidence: true };
  return checkLinearizability(model, operations, options).answer === 'linearizable';
}

const WEAKER = 'The history satisfies the weaker definition weak-causal.';

function describeResult(
  found: CausalResult,
  model: AnyModel,
  operations: readonly HistoryOperation[],
  options: LinearizabilityOptions,
): Judgement {
  if (found.answer === 'unknown') {
    return unknown(`The checker could not decide causal consistency: ${LIMITS[found.limit]}.`);
  }
  if (found.answer === 'causally consistent') {
    const { size } = found.readsFrom;
    if (size === 0) return holds('No read got a response, so there is nothing to check.', 0);
    const shown = [...found.readsFrom].flat().filter((one) => one !== null);
    const sentence = `One causal order explains every response (${count(size, 'read')}).`;
    return holds(sentence, size, buildWitness(shown.slice(-MAX_HIGHLIGHTED)));
  }
  const quotingModel = withQuotedStrings(model, operations, options.initial);
  const witness = buildWitness(listInvolved(found.anomaly));
  const initial: InitialStateLookup = (key) => getInitialState(model, key, options);
  return {
    ...violated(describeRefutation(quotingModel, found), witness),
    ...drawStaleRead(quotingModel, found.anomaly, initial),
  };
}

function drawStaleRead(
  model: AnyModel,
  anomaly: CausalAnomaly,
  initial: InitialStateLookup,
): Pick<Judgement, 'evidence'> {
  if (anomaly.kind !== 'stale read') return {};
  const { path: order, overwrite, read } = anomaly;
  const state = model.plain?.(overwrite)?.value ?? null;
  const stuck = { operation: read, because: describeState(model, read.key, model.words(state)) };
  return buildEvidence(model, '', [{ title: 'The causal order', order, stuck }], initial);
}
