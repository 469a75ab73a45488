/**
 * Entry expiry. Since version 1.1 a write can give its entry a lifetime. A later change makes the
 * entry permanent unless it sets a lifetime again. This model accepts a lifetime only on `put`.
 *
 * An expired entry is treated as removed, and no client is notified.
 */
import {
  clearTimer,
  fact,
  persist,
  setTimer,
  update,
  when,
} from '../../../../sim-core/kernel/parts/machine.ts';
import type { KeyedTimer } from '../../../../sim-core/kernel/parts/effects.ts';
import type { Fact } from '../../../../sim-core/kernel/parts/facts.ts';
import type { TimerRange } from '../../../../sim-core/kernel/parts/part.ts';
import type { Received, StoreRequest } from './messages.ts';
import { changes, getVersion, type Server } from './rules.ts';

/** The daemon has one timer per alias. The current put sets its duration. */
export const EXPIRY: TimerRange = ({ lasts }) => ({ low: Number(lasts), high: Number(lasts) });

type ExpiryEvent = { readonly type: 'expiry'; readonly key: string };

/**
 * Adds expiry to a call's transitions. The last transition, which executes writes, is split into
 * three cases: a write with a lifetime, a write without one, and a call that changes nothing.
 */
export function withExpiry<Transition extends { readonly actions: readonly unknown[] }>(
  calls: readonly Transition[],
) {
  return calls.flatMap((transition, index) => {
    if (index + 1 < calls.length) return [transition];
    const keep = {
      guard: when(changes),
      actions: [...transition.actions, clearTimer(expiryTimer)],
    };
    const lasts = {
      ...keep,
      actions: [...transition.actions, update(setLifetime), setTimer(expiryTimer)],
    };
    return [{ ...lasts, guard: when(hasLifetime) }, keep, transition];
  });
}

/** Transition for an entry's expiry timer. */
export const expires = {
  expiry: { actions: [fact(entryExpired), update(removeExpired), persist()] },
};

function hasLifetime(server: Server, request: Received<StoreRequest>): boolean {
  return request.type === 'put' && request.expires !== undefined && changes(server, request);
}

function setLifetime(_server: Server, request: Received<StoreRequest>): Partial<Server> {
  return request.type === 'put' && request.expires !== undefined ? { lasts: request.expires } : {};
}

function expiryTimer(_server: Server, { alias }: Received<StoreRequest>): KeyedTimer {
  return { name: 'expiry', key: alias };
}

function entryExpired({ self, versions }: Server, { key }: ExpiryEvent): Fact {
  return {
    fact: 'committed',
    store: self,
    key,
    version: getVersion(versions, key) + 1,
    value: null,
  };
}

function removeExpired({ entries, versions }: Server, { key }: ExpiryEvent): Partial<Server> {
  const { [key]: _expired, ...others } = entries;
  return { entries: others, versions: { ...versions, [key]: getVersion(versions, key) + 1 } };
}
