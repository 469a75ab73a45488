/**
 * Mutex model. If calls name an `owner`, only the holder can release the lock. Without owners, any
 * client can release it.
 */
import type { Json } from '../../base/json.ts';
import { argument, becomes, same } from './model.ts';
import type { Model, ModelCall, Next, OperationModel } from './model.ts';
import { shown } from './shown.ts';
import { cellAlike, cellSupply, type CellCall } from './supply.ts';

/** Null if the lock is free. Otherwise `owner` is the holder, or null for an anonymous one. */
type Holder = { readonly owner: Json } | null;

export const mutex: Model<Holder> = {
  name: 'mutex',
  source: 'Knossos, mutex; with owners: Jepsen’s Hazelcast analysis (2017), owner-aware mutex',
  operations: {
    acquire: byOwner('acquired', ['held']),
    release: byOwner('released', ['not_held']),
  },
  initial: null,
  apply: (holder, call) =>
    call.name === 'acquire' ? acquire(holder, call) : release(holder, call),
  words: (holder) => {
    if (holder === null) return 'is free';
    return holder.owner === null ? 'is held' : `is held by ${shown(holder.owner)}`;
  },
  supply: (holder) => cellSupply(cellOf, holder),
  // The cast is safe because the function returns one of the states that it was given.
  mergeStates: (calls) => cellAlike(cellOf, calls) as ((holder: Holder) => Holder) | null,
  holds: (value): value is Holder => value === null || isHolder(value),
};

function acquire(holder: Holder, call: ModelCall): Next<Holder> {
  if (holder !== null) return refused(holder, call, 'held');
  return call.outcome === 'fail' ? null : becomes({ owner: argument(call, 'owner') });
}

function release(holder: Holder, call: ModelCall): Next<Holder> {
  if (holder === null || !same(holder.owner, argument(call, 'owner')))
    return refused(holder, call, 'not_held');
  return call.outcome === 'fail' ? null : becomes(null);
}

function cellOf(call: ModelCall): CellCall {
  const own = { owner: argument(call, 'owner') };
  const [found, left] = call.name === 'acquire' ? [null, own] : [own, null];
  if (call.outcome === 'ok') return { needs: found, brings: left };
  return call.outcome === 'fail' ? { asks: [found] } : { asks: [found], from: found, brings: left };
}

function isHolder(value: Json): boolean {
  return typeof value === 'object' && Object.keys(value ?? []).join() === 'owner';
}

/** A call with an unknown outcome may have been rejected, in which case it changed nothing. */
function refused(holder: Holder, call: ModelCall, error: string): Next<Holder> {
  return call.outcome === 'info' || call.error === error ? becomes(holder) : null;
}

function byOwner(past: string, refusals: readonly string[]): OperationModel {
  return { takes: { 'owner?': 'anything' }, refusals, past, object: () => 'the lock' };
}
