/**
 * Mutex model. If calls name an `owner`, only the holder can release the lock. Without owners, any
 * client can release it.
 */
import type { Json } from '../../base/json.ts';
import { getArgument, becomes, isEqualJson } from './model.ts';
import type { Model, ModelCall, NextState, OperationModel } from './model.ts';
import { formatTyped } from './format-value.ts';
import { mergeCellStates, createCellSupply, type CellCall } from './supply.ts';

/** Null if the lock is free. Otherwise `owner` is the holder, or null for an anonymous one. */
type Holder = { readonly owner: Json } | null;

export const mutex: Model<Holder> = {
  name: 'mutex',
  source: 'Knossos, mutex; with owners: Jepsen’s Hazelcast analysis (2017), owner-aware mutex',
  operations: {
    acquire: ownerOperation('acquired', ['held']),
    release: ownerOperation('released', ['not_held']),
  },
  initial: null,
  apply: (holder, call) =>
    call.name === 'acquire' ? acquire(holder, call) : release(holder, call),
  words: (holder) => {
    if (holder === null) return 'is free';
    return holder.owner === null ? 'is held' : `is held by ${formatTyped(holder.owner)}`;
  },
  supply: (holder) => createCellSupply(toCellCall, holder),
  // The cast is safe because the function returns one of the states that it was given.
  mergeStates: (calls) => mergeCellStates(toCellCall, calls) as ((holder: Holder) => Holder) | null,
  holds: (value): value is Holder => value === null || isHolder(value),
};

function acquire(holder: Holder, call: ModelCall): NextState<Holder> {
  if (holder !== null) return rejectWith(holder, call, 'held');
  return call.outcome === 'fail' ? null : becomes({ owner: getArgument(call, 'owner') });
}

function release(holder: Holder, call: ModelCall): NextState<Holder> {
  if (holder === null || !isEqualJson(holder.owner, getArgument(call, 'owner')))
    return rejectWith(holder, call, 'not_held');
  return call.outcome === 'fail' ? null : becomes(null);
}

function toCellCall(call: ModelCall): CellCall {
  const holder = { owner: getArgument(call, 'owner') };
  const [required, result] = call.name === 'acquire' ? [null, holder] : [holder, null];
  if (call.outcome === 'ok') return { needs: required, brings: result };
  return call.outcome === 'fail'
    ? { asks: [required] }
    : { asks: [required], from: required, brings: result };
}

function isHolder(value: Json): boolean {
  return typeof value === 'object' && Object.keys(value ?? []).join() === 'owner';
}

/** A call with an unknown outcome may have been rejected, in which case it changed nothing. */
function rejectWith(holder: Holder, call: ModelCall, error: string): NextState<Holder> {
  return call.outcome === 'info' || call.error === error ? becomes(holder) : null;
}

function ownerOperation(past: string, refusals: readonly string[]): OperationModel {
  return { takes: { 'owner?': 'anything' }, refusals, past, object: () => 'the lock' };
}
