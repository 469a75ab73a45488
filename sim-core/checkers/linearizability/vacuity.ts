/**
 * Histories that hold whatever the object does. A plain write succeeds in every state, so an object
 * that keeps nothing passes until some result depends on its state.
 */
import type { Judgement } from '../claims/claim.ts';
import type { HistoryOperation } from '../histories/history.ts';
import { getInitialState } from './linearizability.ts';
import type { AnyModel } from '../models/all.ts';
import { database, listAccesses } from '../models/database.ts';

/** Adds `vacuity` to a judgement that holds only because no result could have been wrong. */
export function markVacuity(
  judgement: Judgement,
  model: AnyModel,
  operations: readonly HistoryOperation[],
): Judgement {
  if (judgement.outcome !== 'holds' || judgement.premises === 0) return judgement;
  if (operations.every((one) => isEmptyRead(model, one)))
    return { ...judgement, vacuity: 'Nothing was written, so every read found the initial state.' };
  const write = operations.find((one) => one.outcome === 'ok' && !showsState(model, one));
  if (operations.some((one) => one.ended > (write?.begun ?? -1) && showsState(model, one)))
    return judgement;
  // A correct server that is cut off gives no answer, where a wrong one gives a stale value.
  const isLaterRead = ({ name, begun }: HistoryOperation): boolean =>
    begun > (write?.begun ?? Infinity) && model.operations[name]?.reads === true;
  if (operations.some(isLaterRead)) return judgement;
  const vacuity = write
    ? 'No operation returned a result that could show a lost write.'
    : 'No operation returned a result that depends on the state.';
  return { ...judgement, vacuity };
}

function isEmptyRead(model: AnyModel, operation: HistoryOperation): boolean {
  if (model.operations[operation.name]?.reads !== true) return false;
  const empty = getInitialState(model, operation.key, {});
  return operation.outcome !== 'ok' || model.apply(empty, operation) !== null;
}

/** True for a value, and for the success or the rejection of a call that some states reject. */
function showsState(model: AnyModel, operation: HistoryOperation): boolean {
  const { name, outcome, value, error } = operation;
  const { returns, refusals = [] } = model.operations[name] ?? {};
  if (outcome !== 'ok') return outcome === 'fail' && refusals.includes(error);
  if (model.name === database.name) return listAccesses(operation).some(({ is }) => is === 'read');
  return (
    refusals.length > 0 || (returns !== undefined && (value !== null || returns === 'anything'))
  );
}
